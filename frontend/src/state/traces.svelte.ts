/** The arrows and scores of the latest action. Outside lessons they fade from the map, and *Show again* brings them back. */
export const traces = $state({ areFaded: false });
