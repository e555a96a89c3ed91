import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { sentence } from "../text/words";
import { Icon } from "./icon";

interface Notice {
  readonly tone: "good" | "bad";
  readonly text: string;
}

const shownForMs = 6000;
const notices = signal<readonly Notice[]>([]);

/** Tells how an action went. A failure stays until the reader dismisses it. */
export function notify(tone: Notice["tone"], text: string): void {
  const notice = { tone, text };
  notices.value = [...notices.value, notice];
  if (tone === "good") setTimeout(() => dismiss(notice), shownForMs);
}

function dismiss(notice: Notice): void {
  notices.value = notices.value.filter((one) => one !== notice);
}

export function Notices(): VNode {
  return (
    <div class="notices" role="status">
      {notices.value.map((notice) => (
        <div key={notice} class={`notice ${notice.tone}`}>
          <Icon name={notice.tone} />
          <span>{sentence(notice.text)}</span>
          {notice.tone === "bad" && <button onClick={() => dismiss(notice)}>Dismiss</button>}
        </div>
      ))}
    </div>
  );
}
