import type { TargetedEvent, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { live } from "../../live/cluster";
import { links, type LogSearchFields } from "../../route/links";
import { knownScopes } from "../../ui/scope-choice";
import { asTyped } from "../../ui/typed-times";

type Fields = Required<LogSearchFields>;

interface FormProps {
  readonly fields: Fields;
  readonly onSubmit: (fields: Fields) => void;
}

/** A search makes every node read its disk, so typing begins none. */
export function SearchForm({ fields, onSubmit }: FormProps): VNode {
  const shown = { ...fields, since: asTyped(fields.since), until: asTyped(fields.until) };
  const [draft, setDraft] = useState(shown);
  useLayoutEffect(() => setDraft(shown), [links.logs(fields)]);
  const change = (part: LogSearchFields): void => setDraft((before) => ({ ...before, ...part }));
  const bind = (field: keyof Fields) => ({
    value: draft[field],
    spellcheck: false,
    autocapitalize: "off" as const,
    onInput: ({ currentTarget }: TargetedEvent<HTMLInputElement>) =>
      change({ [field]: currentTarget.value }),
  });
  const submit = (event: Event): void => {
    event.preventDefault();
    // A local time is ambiguous when the clocks go back, so an untouched one keeps its exact value.
    const timeOf = (field: "since" | "until") =>
      (draft[field] === shown[field] ? fields : draft)[field];
    onSubmit({ ...draft, since: timeOf("since"), until: timeOf("until") });
  };
  return (
    <form class="log-search" role="search" aria-label="Logs" onSubmit={submit}>
      <label class="log-search-text">
        Text
        <input type="search" placeholder="Exact text, such as a request's id" {...bind("grep")} />
      </label>
      <SourceChoice name={draft.name} scope={draft.scope} onChange={change} />
      <label class="log-search-time">
        Since
        <input placeholder="e.g. 3d or 9:30" {...bind("since")} />
      </label>
      <label class="log-search-time">
        Until
        <input placeholder="now" {...bind("until")} />
      </label>
      <label class="log-search-context">
        Lines around
        <input type="number" min={0} max={200} placeholder="0" {...bind("context")} />
      </label>
      <label class="check">
        <input
          type="checkbox"
          checked={draft.ignoreCase === "true"}
          onChange={({ currentTarget }) =>
            change({ ignoreCase: currentTarget.checked ? "true" : "" })
          }
        />
        Ignore case
      </label>
      <button class="primary">Find</button>
    </form>
  );
}

interface SourceProps extends Pick<Fields, "name" | "scope"> {
  readonly onChange: (source: LogSearchFields) => void;
}

function SourceChoice({ name, scope, onChange }: SourceProps): VNode {
  const names = [...live.services.list.value, ...live.jobs.list.value].map(({ spec }) => spec.name);
  const choose = ({ currentTarget }: TargetedEvent<HTMLSelectElement>): void => {
    const [scope = "", name = ""] = currentTarget.value.split("/");
    onChange({ scope, name });
  };
  // Logs outlive what wrote them, so the address may name what the cluster lacks.
  const group = (label: string, all: readonly string[], valueOf: (one: string) => string) => {
    const options = [...new Set(all)].filter((one) => one !== "");
    return (
      options.length > 0 && (
        <optgroup label={label}>
          {options.map((one) => (
            <option key={one} value={valueOf(one)}>
              {one}
            </option>
          ))}
        </optgroup>
      )
    );
  };
  return (
    <label>
      Source
      <select value={name === "" ? `${scope}/` : `/${name}`} onChange={choose}>
        <option value="/">Everything</option>
        {group("Scopes", [...knownScopes(), scope], (one) => `${one}/`)}
        {group("Services and jobs", [...names, name], (one) => `/${one}`)}
      </select>
    </label>
  );
}
