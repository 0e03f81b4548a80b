"""What the menus of the page offer, and what a click does.

    catalogue/         the actions other than faults
    fault_definitions  the faults
    clicks             carries out an action of the catalogue
    request_path       the path that a clicked request took
"""
