"""Alertmanager: takes the alerts of Prometheus, and notifies people once for each group of them.

server      the program and its API
config      alertmanager.yml: routes, receivers, inhibition
matchers    conditions on labels (pure)
alerts      what it knows about alerts
silences    alerts that nobody wants to hear about for a while
muting      which alerts are silenced or inhibited
dispatcher  groups alerts, and decides when to notify
notifying   sends one notification to a receiver
pages       web pages that show the same
amtool      the command that asks the server
pager       a receiver that writes notifications to its log
"""

from orrery.images.addons.alertmanager.amtool import amtool
from orrery.images.addons.alertmanager.pager import Pager
from orrery.images.addons.alertmanager.server import Alertmanager

__all__ = ["Alertmanager", "Pager", "amtool"]
