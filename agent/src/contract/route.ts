import type * as requests from "./requests";

export type RequestSchemas = typeof requests;

/** Schemas are named, not imported, so that a client can do without zod and starts faster. */
interface Traits {
  /** Any agent answers the route, or the agent that has the task. By default the master answers. */
  readonly of?: "agent" | "task";
  /** Needs no token, and therefore reveals nothing. */
  readonly open?: true;
  /** A second request would be refused or act again, so clients do not retry it. */
  readonly once?: true;
  readonly body?: keyof RequestSchemas;
  /** The body's `name` is the one in the path. */
  readonly named?: true;
  /** The body is not JSON, but at most this many bytes. A client gives them after the query. */
  readonly bytes?: number;
  readonly query?: keyof RequestSchemas;
  /** Default: 200, or 204 without a result. */
  readonly status?: 202;
  /** The answer is plain text as it arrives, or server-sent events. Default: JSON. */
  readonly stream?: "text" | "events";
}

export interface Route<Result = unknown> extends Traits {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  /** `/v1/services/:name` */
  readonly url: string;
  /** Never set: it only carries the type of the answer. */
  readonly result?: Result;
}

function withMethod(method: Route["method"]) {
  return <const Url extends string, const T extends Traits = object>(url: Url, traits?: T) => ({
    answers: <Result = void>() =>
      ({ ...traits, method, url }) as T & Pick<Route<Result>, "method" | "result"> & { url: Url },
  });
}

export const get = withMethod("GET");
export const put = withMethod("PUT");
export const post = withMethod("POST");
export const remove = withMethod("DELETE");

/** Joins a route with the function that answers it, which must return the route's result. */
export function serve<Result, Given extends unknown[]>(
  route: Route<Result>,
  answer: (...given: Given) => NoInfer<Readonly<Result> | Promise<Readonly<Result>>>,
): Route & { readonly answer: (...given: Given) => unknown } {
  return { ...route, answer };
}
