/** The host with the path, as users write it: `example.org/api`. */
export function placeOf(place: {
  readonly domain: string;
  readonly path?: string | undefined;
}): string {
  return place.domain + (place.path ?? "");
}
