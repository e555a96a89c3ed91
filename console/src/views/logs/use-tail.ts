import type { HTMLAttributes } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** Scroll positions are rounded, so the end is not hit exactly. */
const endWithinPixels = 4;
const upwardKeys = ["ArrowUp", "PageUp", "Home"];

interface Tail<Item> {
  /** The newest items, or those of the moment at which the reader scrolled up. */
  readonly items: readonly Item[];
  readonly isHeld: boolean;
  readonly release: () => void;
  /** For the element that scrolls. */
  readonly scroller: HTMLAttributes<HTMLDivElement>;
}

/** Keeps the end of a growing list in view, and holds the list still while the reader is above. */
export function useTail<Item>(newest: readonly Item[]): Tail<Item> {
  const [held, setHeld] = useState<readonly Item[]>();
  const ref = useRef<HTMLDivElement>(null);
  const lastTop = useRef(0);
  const items = held ?? newest;
  useLayoutEffect(() => {
    if (held || !ref.current) return;
    ref.current.scrollTop = ref.current.scrollHeight;
    lastTop.current = ref.current.scrollTop;
  });
  const hold = (): void => {
    if (lastTop.current > 0) setHeld(items);
  };
  const release = (): void => setHeld(undefined);
  const scroller: Tail<Item>["scroller"] = {
    ref,
    onScroll: ({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
      const isAtEnd = scrollHeight - scrollTop - clientHeight < endWithinPixels;
      if (!isAtEnd && scrollTop < lastTop.current) hold();
      if (isAtEnd && scrollTop > lastTop.current) release();
      lastTop.current = scrollTop;
    },
    // Keys and wheels scroll gradually. A new item would take the view back before it has moved.
    onKeyDown: ({ key }) => {
      if (upwardKeys.includes(key)) hold();
    },
    onWheel: ({ deltaY }) => {
      if (deltaY < 0) hold();
    },
  };
  return { items, isHeld: held !== undefined, release, scroller };
}
