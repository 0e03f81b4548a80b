/** Which of the page's own dialogs are open. */
export const dialogs = $state({ yaml: false, share: false, finder: false });
