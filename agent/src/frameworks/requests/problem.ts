/** The words of the problem `requests-fail`. An alert may cut their end, so the advice comes early. */
import { formatTime, type RaisedProblem, type ServiceVersionView } from "../../contract/index";
import { formatDuration } from "../../contract/text/durations";
import type { FailedRequest } from "../../model/requests";
import { servicesRole } from "../../model/sharing/role";
import type { Failing } from "./lasting-errors";

export interface Finding extends Failing {
  readonly balancer: string;
  readonly service: string;
  /** The newest first. */
  readonly failures: readonly FailedRequest[];
}

const pathMost = 60;
/** The search finds a longer id by a part of it. */
const idMost = 64;
/** Python names the error only at the end of a traceback, which a framework makes long. */
const contextLines = 100;
const changesMost = 60;
/** The clocks of the load balancer's node and of the instance's node may differ. */
const margin = { searchMs: 300_000, readMs: 2000 } as const;

export function problemOf(found: Finding, deploy: ServiceVersionView | undefined): RaisedProblem {
  const { service, requests, errors, withinMs, failures } = found;
  const brief = `${Number(((100 * errors) / requests).toPrecision(2))} % of its requests fail`;
  const [last, ...earlier] = failures;
  const sentences = [
    `${brief}: ${errors} of ${requests} in the last ${formatDuration(withinMs)}`,
    deploy && `The deploy before them was ${deployText(deploy)}`,
    last && `The last one was ${failureText(last)}`,
    last && adviceFor(found, last),
    earlier.length > 0 && `Earlier ones: ${earlier.map(failureText).join("; ")}`,
  ];
  return {
    kind: "service",
    name: service,
    role: servicesRole,
    cause: "requests-fail",
    severity: "error",
    message: sentences.filter(Boolean).join(". "),
    brief,
  };
}

function deployText({ version, atMs, by, changed }: ServiceVersionView): string {
  // Programs write `files` and `secrets` without this word.
  const props = changed.map((path) => path.replace(/^provision\./, ""));
  const what = changed.length > 0 ? `, which changed ${cut(props.join(", "), changesMost)}` : "";
  return `version ${version} at ${timeOf(atMs)}${by === undefined ? "" : ` by ${by}`}${what}`;
}

function failureText({ method, path, status, atMs, id, cause }: FailedRequest): string {
  const why = cause === undefined ? "" : `, because ${cause}`;
  return `${cut(`${method} ${path}`, pathMost)} with ${status} at ${timeOf(atMs)} (id ${id.slice(0, idMost)})${why}`;
}

function adviceFor({ balancer, service }: Finding, failure: FailedRequest): string {
  const { id, atMs, tookMs, status, cause } = failure;
  const search = `--grep ${searchedPart(id)} --since ${timeOf(atMs - margin.searchMs)}`;
  const ofRequest = `'covey logs ${balancer} ${search}' shows that request`;
  if (status === 503 && cause !== undefined)
    return `${ofRequest}, and 'covey why ${service}' the state of the instances`;
  const then = `--since ${timeOf(atMs - margin.readMs)} --until ${timeOf(atMs + tookMs + margin.readMs + 1000)}`;
  return `${ofRequest}, and 'covey logs ${service} ${search} --context ${contextLines}' the app's output about it. If the app logs no request ids, use 'covey logs ${service} ${then}'`;
}

/**
 * The app logs the id as it came, so only a part without encoded characters stands in both logs. That
 * is one word for a shell, unless it begins with a sign such as `~`.
 */
function searchedPart(id: string): string {
  const parts = id.split(/%[\dA-F]{2}/).map((part) => part.replace(/^\W+/, ""));
  const [longest] = parts.filter(Boolean).sort((a, b) => b.length - a.length);
  return (longest ?? id).slice(0, idMost);
}

function timeOf(wallMs: number): string {
  return formatTime(Math.floor(wallMs / 1000) * 1000);
}

function cut(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most)}…` : text;
}
