import type { Authorization } from "acme-client";
import { AuthorityError, type Objection } from "../../ports/authority";
import { type Answer, retryAfterMs } from "./exchange";

/** A problem document (RFC 8555, 6.7). */
interface Problem {
  readonly type?: string;
  readonly detail?: string;
  readonly subproblems?: readonly {
    readonly detail?: string;
    readonly identifier?: { readonly value?: string };
  }[];
}

const prefix = "urn:ietf:params:acme:error:";
/** The same order would be refused again. */
const finalTypes = [
  "rejectedIdentifier",
  "unsupportedIdentifier",
  "invalidContact",
  "unsupportedContact",
  "externalAccountRequired",
].map((type) => prefix + type);
const detailMost = 400;
const linksMost = 8000;

/** `who`: the authority's name for people. */
export function refusalOf(who: string, answer: Answer, wallMs: number): AuthorityError {
  const { status, text } = answer;
  const { type = "", detail, subproblems = [] } = problemIn(text);
  const objections = subproblems.flatMap(({ identifier, detail: reason }) =>
    identifier?.value === undefined ? [] : { domain: identifier.value, reason: line(reason) },
  );
  const [first] = objections;
  const said = detail === undefined ? `answers with status ${status}` : `refuses: ${line(detail)}`;
  return new AuthorityError(first ? objectionSentence(who, objections) : `${who} ${said}`, {
    objections,
    isFinal: finalTypes.includes(type),
    retryAfterMs: retryAfterMs(answer, wallMs),
  });
}

/** The domains that the authority has asked in vain, and why. */
export function objectionsOf(authorizations: readonly Authorization[]): readonly Objection[] {
  return authorizations.flatMap(({ status, identifier, challenges }) => {
    // Some authorities leave it pending, and wait to be told to ask again.
    const failed = challenges.find(({ error, status: now }) => error && now !== "processing");
    if (status !== "invalid" && !(status === "pending" && failed)) return [];
    const { detail } = (failed?.error ?? {}) as Problem;
    return { domain: identifier.value, reason: line(detail) };
  });
}

export function objectionSentence(who: string, objections: readonly Objection[]): string {
  const [first, ...others] = objections;
  const more = others.length > 0 ? ` (and ${others.length} more domains)` : "";
  return `${who} does not accept ${first?.domain ?? "a domain"}${more}: ${first?.reason ?? ""}`;
}

function problemIn(text: string): Problem {
  try {
    const found: unknown = JSON.parse(text);
    return typeof found === "object" && found !== null ? found : {};
  } catch {
    return {};
  }
}

/**
 * The words of others, as a part of one line. A long text keeps its links, because the way out of a
 * paused account is a long link at the end.
 */
function line(text: string | undefined): string {
  const words = text?.replace(/[\s\p{Cc}]+/gu, " ").trim() ?? "";
  if (words === "") return "it gives no reason";
  if (words.length <= detailMost) return words;
  const cut = Math.max(0, words.lastIndexOf(" ", detailMost));
  const rest = words.slice(cut).trim();
  const links = (rest.match(/\S*https?:\/\/\S+/g) ?? []).join(" ");
  if (links.length > linksMost) return `${words.slice(0, cut)} ...`;
  return links === rest ? words : `${words.slice(0, cut)} ... ${links}`.trim();
}
