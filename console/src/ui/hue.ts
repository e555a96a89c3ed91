/** Hues from green to violet. Red and yellow are left to trouble. */
const firstHue = 130;
const hueRange = 190;
const goldenRatio = 0.618_034;

/** Neighbours in a list get hues that are far apart, however long the list is. */
export function hueAt(index: number): number {
  return Math.round(firstHue + (((index + 1) * goldenRatio) % 1) * hueRange);
}

export function hueOf(name: string): number {
  let hash = 0;
  for (const character of name) hash = (hash * 31 + character.charCodeAt(0)) % 9973;
  return hueAt(hash);
}
