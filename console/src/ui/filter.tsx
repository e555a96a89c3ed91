import type { VNode } from "preact";
import { queryValue, setQueryValue } from "../route/router";

/** The text that the reader has typed into the page's filter. */
export function filterText(): string {
  return queryValue("q");
}

export function Filter({ label }: { readonly label: string }): VNode {
  return (
    <input
      class="filter"
      type="search"
      aria-label={label}
      placeholder={label}
      spellcheck={false}
      value={filterText()}
      onInput={({ currentTarget }) => setQueryValue("q", currentTarget.value)}
    />
  );
}

interface ChoiceProps {
  readonly label: string;
  /** The name of the choice in the address. */
  readonly parameter: string;
  /** Labels by value. The value '' is the default. */
  readonly options: readonly (readonly [value: string, label: string])[];
  /** The value while the address has none. */
  readonly usual?: string;
}

export function Choice({ label, parameter, options, usual = "" }: ChoiceProps): VNode {
  return (
    <select
      aria-label={label}
      value={queryValue(parameter) || usual}
      onChange={({ currentTarget }) => setQueryValue(parameter, currentTarget.value)}
    >
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
