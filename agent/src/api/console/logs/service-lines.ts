/** `GET /v1/services/NAME/lines`. Any agent answers, so that the stream outlives the master. */
import type { FastifyReply, FastifyRequest } from "fastify";
import type { Changes, LogEvents } from "../../../contract/console";
import { servicesRole } from "../../../model/sharing/role";
import { parseName, parseQuery } from "../../http/input";
import { refuse } from "../../http/problems";
import type { StreamLimit } from "../event-stream";
import { followMaster, type StreamWorld } from "../events/follow-master";
import { MergedLogs } from "./merged-logs";
import { serviceLinesSchema } from "../../../contract/requests";

export async function sendServiceLines(
  world: StreamWorld,
  limit: StreamLimit,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const service = parseName(request);
  const query = parseQuery(serviceLinesSchema, request);
  const access = world.guard.accessOf(request.raw);
  access.demand("read", servicesRole, `read the logs of service '${service}'`, service);
  const { authorization } = request.headers;
  if (authorization === undefined)
    throw refuse(
      400,
      "bad-request",
      "the logs of a whole service need a token, because agents cannot pass on a client certificate: send one, or read /v1/tasks/ID/lines",
    );
  const stream = limit.open<LogEvents>(request, reply);
  stream.endWithRights();
  const logs = new MergedLogs(world, stream, { authorization, query });
  void world.instances.ended(service).then(({ instances }) => logs.takeKept(instances));
  await followMaster(
    world,
    {
      access,
      service,
      authorization,
      take: (json) => {
        logs.take(JSON.parse(json.join("")) as Changes);
        return stream.drained();
      },
      // Without a master no instance begins, and the logs of the others go on.
      problem: () => undefined,
    },
    stream.signal,
  );
  logs.stop();
  return reply;
}
