/** Derives a client's methods from the table of routes. */
import type * as z from "zod";
import type { UploadQuery } from "../backup";
import type { PieceQuery } from "../image";
import type { LogSearchQuery } from "../log-search";
import type { OffersQuery } from "../offers";
import type { RequestSchemas, Route } from "../route";
import { api } from "../routes";
import type { LogsQuery, RunOutputQuery } from "../task";
import type { Call } from "./attempt";
import type { Exchange } from "./exchange";
import { Rounds } from "./rounds";

export interface ApiClientOptions {
  /** `https://ADDRESS:PORT` of one or more agents; any agents will do. */
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly exchange: Exchange;
  /** For one request to one agent. */
  readonly timeoutMs: number;
  /** How long a call without a deadline waits for a new master that is still reading its state. @default 0 */
  readonly recoveryMs?: number | undefined;
}

export interface CallOptions {
  /**
   * The caller's deadline. With it, a call is retried with growing pauses while no agent answers or
   * there is no master; without it, every endpoint is asked once.
   */
  readonly signal?: AbortSignal | undefined;
}

/** The schemas of these queries take only text, but callers give numbers and flags. */
interface Queries {
  readonly logsSchema: LogsQuery;
  readonly logSearchSchema: LogSearchQuery;
  readonly runOutputSchema: RunOutputQuery;
  readonly offersSchema: OffersQuery;
  readonly pieceSchema: PieceQuery;
  readonly importPieceSchema: Pick<PieceQuery, "offset">;
  readonly uploadSchema: UploadQuery;
}

type Unchanged<T> = { readonly [K in keyof T]: T[K] extends (infer E)[] ? readonly E[] : T[K] };

type Input<Name extends keyof RequestSchemas> = Name extends keyof Queries
  ? Queries[Name]
  : Unchanged<z.input<RequestSchemas[Name]>>;

type PathParts<Url> = Url extends `${string}:${infer Rest}`
  ? [name: string, ...PathParts<Rest>]
  : [];

type Bytes<R> = R extends { readonly bytes: number } ? [data: Uint8Array] : [];

type Given<R extends Route> = R extends { readonly body: infer Name extends keyof RequestSchemas }
  ? [...(R extends { readonly named: true } ? [] : PathParts<R["url"]>), body: Input<Name>]
  : R extends { readonly query: infer Name extends keyof RequestSchemas }
    ? [...PathParts<R["url"]>, query: Input<Name>, ...Bytes<R>]
    : PathParts<R["url"]>;

type Api = typeof api;

/** Each takes the parts of the path, then the body or the query, and then CallOptions. */
type Methods = {
  readonly [Name in keyof Api as Api[Name] extends { readonly stream: "events" } ? never : Name]: (
    ...given: [...Given<Api[Name]>, call?: CallOptions]
  ) => Promise<Required<Api[Name]>["result"]>;
};

class Sender {
  readonly #rounds: Rounds;

  /** Throws TypeError for an endpoint that is not an https URL. */
  constructor(options: ApiClientOptions) {
    this.#rounds = new Rounds(options);
    for (const [name, route] of Object.entries<Route>(api)) {
      if (route.stream === "events") continue;
      const method = async (...given: unknown[]): Promise<unknown> => {
        const { length } = options.endpoints;
        // Such a request changes the agent that gets it, so it must not go to just any.
        if (route.of === "agent" && route.method !== "GET" && length !== 1)
          throw new Error(
            `${name} needs a client with exactly one endpoint, but this one has ${length}`,
          );
        return this.#rounds.call(...callOf(route, given));
      };
      Object.assign(this, { [name]: method });
    }
  }

  close(): void {
    this.#rounds.close();
  }
}

// Answers are typed but not checked: the certificate proves that the sender is an agent of this
// cluster.
export const RouteCalls = Sender as new (options: ApiClientOptions) => Sender & Methods;

function callOf(route: Route, given: unknown[]): [Call, AbortSignal | undefined] {
  const { method, url, of = "master", once = false, stream } = route;
  const parts = route.named ? [(given[0] as { readonly name: string }).name] : given;
  const path = url.replaceAll(/:\w+/g, () => encodeURIComponent(String(parts.shift())));
  const query = route.query ? queryOf(given.shift() as object) : "";
  const noBody = method === "POST" ? {} : undefined;
  const body = (route.body ?? route.bytes) ? given.shift() : noBody;
  const [options] = given as [CallOptions?];
  return [
    { method, path: path + query, body, of, once, stream: stream === "text" },
    options?.signal,
  ];
}

/** Undefined values are skipped. */
function queryOf(query: object): string {
  const said = Object.entries(query).filter(([, value]) => value !== undefined);
  const text = new URLSearchParams(
    said.map(([name, value]): [string, string] => [name, String(value)]),
  ).toString();
  return text === "" ? "" : `?${text}`;
}
