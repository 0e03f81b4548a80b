/** Converts stage units to CSS: 16 units are 1 rem. */
export function rem(units: number): string {
  return `${(units / 16).toFixed(4)}rem`;
}
