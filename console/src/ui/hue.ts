/** Hues from sand to violet. Red is left to trouble. */
const firstHue = 85;
const hueRange = 245;
const goldenRatio = 0.618_034;

/** Neighbours in a list get hues that are far apart, however long the list is. */
export function hueAt(index: number): number {
  return Math.round(firstHue + (((index + 1) * goldenRatio) % 1) * hueRange);
}

/** For names that have no place in a list: the same name always gets the same index. */
export function indexOfName(name: string): number {
  let hash = 0;
  for (const character of name) hash = (hash * 31 + character.charCodeAt(0)) % 9973;
  return hash;
}
