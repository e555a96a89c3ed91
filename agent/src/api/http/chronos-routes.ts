import type { FastifyRequest } from "fastify";
import { chronosPath, type Problem } from "../../contract/index";
import type { ChronosDoor } from "../../ports/control/chronos-door";
import type { Guard } from "./guard";
import type { MasterRoute, Refusal } from "./master-routes";
import { doorOf } from "./mesos-routes";

interface ChronosRoutesOptions {
  readonly guard: Guard;
  /** Called once, at the first request that this agent has to answer as master. */
  readonly load: () => Promise<ChronosDoor>;
}

/** Routes for scripts and tools that ask Chronos. */
export function chronosRoutes({ guard, load }: ChronosRoutesOptions): readonly MasterRoute[] {
  let door: Promise<ChronosDoor> | undefined;
  const answer: MasterRoute["answer"] = async (master, request, agent) => {
    door ??= load();
    const { commandImage } = guard.accessOf(request.raw);
    const api = agent.master()?.view.api;
    const leader = doorOf(request) ?? (api === undefined ? request.host : new URL(api).host);
    return (await door).answer({ ...asked(request), leader, commandImage }, master);
  };
  return (["GET", "PUT", "POST", "DELETE"] as const).map((method) => ({
    method,
    answer,
    refusal,
    isForwarded: true,
    url: `${chronosPath}*`,
  }));
}

function asked({ method, params, raw, body }: FastifyRequest) {
  const { "*": rest = "" } = params as { readonly "*"?: string };
  const { searchParams: query } = new URL(raw.url ?? "", "https://agent");
  return { method, path: rest.split("/").filter((part) => part !== ""), query, body };
}

/** Chronos answers 400 to all that the sender can mend, with these two fields. */
function refusal({ status, title, detail }: Problem): Refusal {
  const isTheirs = status === 404 || status === 409;
  return {
    status: isTheirs ? 400 : status,
    body: { status: isTheirs ? "Bad Request" : title, message: detail },
  };
}
