import type { Server } from "node:https";
import type { FastifyInstance } from "fastify";
import type { Control } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { Tls } from "../../ports/tls";
import type { KeepReport } from "../access/audited";
import type { Guard } from "./guard";
import type { MasterRoute } from "./master-routes";

/** Routes that the wiring adds to the API, so that the API need not import them. */
export interface ApiExtension {
  /** The API serves these as it serves its own routes of the master, but lets them read a query. */
  readonly masterRoutes: readonly MasterRoute[];
  /** Adds routes that answer in their own way. The API calls it after it has added its own routes. */
  attach(app: FastifyInstance<Server>, context: RouteContext): { close(): Promise<void> };
}

/** The API passes these parts to the routes of an extension. */
export interface RouteContext {
  readonly control: () => Control;
  readonly guard: Guard;
  readonly keep: KeepReport;
  readonly log: Log;
  readonly tls: Tls;
  /** How long an answer may take. */
  readonly handlerMs: number;
  /** Aborts when the API closes. */
  readonly signal: AbortSignal;
}
