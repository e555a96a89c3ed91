import { matchesWords } from "../../text/words";

export interface Place {
  readonly kind: string;
  readonly label: string;
  readonly href: string;
  /** Also searched, but not shown: an image, an address. */
  readonly keywords?: string;
}

/** Exact names come first, then beginnings of names. Among equals the order of `places` holds. */
export function rankPlaces(places: readonly Place[], query: string, most: number): Place[] {
  const wanted = query.trim().toLowerCase();
  const rankOf = ({ label, kind }: Place): number => {
    const name = label.toLowerCase();
    if (name === wanted) return 0;
    // A service has many tasks that begin with its name, and they must not hide other places.
    if (kind === "task") return 4;
    if (name.startsWith(wanted)) return 1;
    return matchesWords(name, wanted) ? 2 : 3;
  };
  return places
    .filter(({ kind, label, keywords = "" }) =>
      matchesWords(`${kind} ${label} ${keywords}`, wanted),
    )
    .map((place) => ({ place, rank: rankOf(place) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, most)
    .map(({ place }) => place);
}
