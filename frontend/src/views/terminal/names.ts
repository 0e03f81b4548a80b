/** Finds the names of things in a line of the terminal. */

export interface Named {
  name: string;
  kind: string;
  address: string;
}

/** `deployment.apps/web` means only the Deployment; `web` alone means all that have this name. */
export function namesIn(text: string, known: readonly Named[]): { at: number; name: string; addresses: string[] }[] {
  return [...text.matchAll(/(?:([A-Za-z]+)[a-z0-9.]*\/)?([a-z0-9](?:[a-z0-9.-]*[a-z0-9])?)/g)].flatMap(
    ({ 0: whole, 1: kind = '', 2: name = '', index }) => {
      const same = known.filter((each) => each.name === name);
      const ofKind = same.filter((each) => kind.toLowerCase().replace(/s$/, '') === each.kind.toLowerCase());
      const addresses = (ofKind.length > 0 ? ofKind : same).map(({ address }) => address);
      return addresses.length > 0 ? [{ at: index + whole.length - name.length, name, addresses }] : [];
    },
  );
}
