/** Which of the page's own dialogs are open. `term`: the id of the glossary's term that is shown. */
export const dialogs = $state({ yaml: false, share: false, finder: false, runs: false, clip: false, draft: '', term: '' });

/** Opens the YAML dialog with a definition of an image. */
export function defineImage(name: string): void {
  dialogs.draft = `apiVersion: orrery.dev/v1
kind: Image
metadata: {name: ${JSON.stringify(name)}}
spec:
  # ports: [8080]
  paths: {/: hello, /healthz: ok}
  errorPercent: 0
  startup: 1s
  memory: 20Mi
  runs: forever
`;
  dialogs.yaml = true;
}
