/** Characters that fit into a frame of the websocket, however they are escaped. */
const PART = 8000;

/** The frames that carry a long text, before the one that says what it is for. */
export function partsOf(text: string): { type: 'part'; text: string }[] {
  const characters = [...new TextDecoder('utf-8', { ignoreBOM: true }).decode(new TextEncoder().encode(text))];
  return Array.from({ length: Math.ceil(characters.length / PART) }, (_, at) => ({
    type: 'part',
    text: characters.slice(at * PART, (at + 1) * PART).join(''),
  }));
}
