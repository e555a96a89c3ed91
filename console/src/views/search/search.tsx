import { untracked } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { navigate } from "../../route/router";
import { Dialog } from "../../ui/dialog";
import { Icon } from "../../ui/icon";
import { allPlaces } from "./places";
import { type Place, rankPlaces } from "./rank";

const placesShown = 10;

/** The header's search button, and the dialog that it, `/` or Ctrl+K opens. */
export function Search(): VNode {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!asksForSearch(event)) return;
      event.preventDefault();
      setOpen(true);
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  return (
    <>
      <button class="search-button" aria-label="Search" onClick={() => setOpen(true)}>
        <Icon name="search" />
        <span>Search</span>
        <kbd aria-hidden="true">/</kbd>
      </button>
      {isOpen && <Palette onClose={() => setOpen(false)} />}
    </>
  );
}

function asksForSearch({ key, ctrlKey, metaKey, target }: KeyboardEvent): boolean {
  const isTyping = target instanceof Element && target.matches("input, textarea, select");
  return ctrlKey || metaKey ? key === "k" : key === "/" && !isTyping;
}

function Palette({ onClose }: { readonly onClose: () => void }): VNode {
  // The list stands still while it is open, so that Enter goes where the reader looked.
  const places = useMemo(() => untracked(allPlaces), []);
  const [query, setQuery] = useState("");
  const [index, setIndex] = useState(0);
  const found = useMemo(() => rankPlaces(places, query, placesShown), [query]);
  const go = (place: Place | undefined): void => {
    if (!place) return;
    onClose();
    navigate(place.href);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined && event.key !== "Enter") return;
    event.preventDefault();
    if (step === undefined) go(found[index]);
    else setIndex((index + step + found.length) % Math.max(found.length, 1));
  };
  return (
    <Dialog label="Search" class="palette" onClose={onClose}>
      <input
        role="combobox"
        aria-label="Search"
        aria-expanded={found.length > 0}
        aria-controls="places"
        aria-activedescendant={found.length > 0 ? `place-${index}` : undefined}
        placeholder="Service, domain, job, node, task… try 'web logs'"
        spellcheck={false}
        value={query}
        onKeyDown={onKeyDown}
        onInput={({ currentTarget }) => {
          setQuery(currentTarget.value);
          setIndex(0);
        }}
      />
      <Options places={found} chosen={index} onChoose={go} />
      <p class="quiet" role="status">
        {found.length > 0 ? "↑ ↓ to choose, Enter to go, Escape to close" : "Nothing matches."}
      </p>
    </Dialog>
  );
}

interface OptionsProps {
  readonly places: readonly Place[];
  readonly chosen: number;
  readonly onChoose: (place: Place) => void;
}

function Options({ places, chosen, onChoose }: OptionsProps): VNode {
  return (
    <ul id="places" role="listbox" aria-label="Places">
      {places.map((place, index) => (
        <li
          id={`place-${index}`}
          role="option"
          aria-selected={index === chosen}
          onClick={() => onChoose(place)}
        >
          <span>{place.label}</span> <span class="quiet">{place.kind}</span>
        </li>
      ))}
    </ul>
  );
}
