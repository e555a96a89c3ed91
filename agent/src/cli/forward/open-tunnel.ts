import { openWebSocket, type Reach } from "../../client/web-socket";
import {
  forwardProtocol,
  type ForwardAnswer,
  type ForwardInput,
  type ForwardView,
} from "../../contract/forward";
import { ApiError, UnreachableError } from "../../contract/index";
import { TcpTunnel } from "../../lib/websocket/tcp-tunnel";

/** Connects to a port of a task, or of a service's instance. Throws ApiError or UnreachableError. */
export async function openTunnel(
  reach: Reach,
  name: string,
  input: ForwardInput,
): Promise<{ readonly tunnel: TcpTunnel; readonly view: ForwardView }> {
  // A task's id has dots, so it cannot be a service's name.
  const path = `/v1/${name.includes(".") ? "tasks" : "services"}/${name}/forward`;
  const socket = await openWebSocket(reach, path);
  const endpoint = `https://${new URL(socket.url).host}`;
  const tunnel = new TcpTunnel(socket, forwardProtocol);
  socket.resume();
  tunnel.tell(input);
  const first = await tunnel.first();
  if (!first) throw new UnreachableError([{ endpoint, reason: "the connection broke" }]);
  const answer = JSON.parse(first.toString()) as ForwardAnswer;
  if ("problem" in answer || input.dryRun === true) tunnel.close();
  if ("problem" in answer) throw new ApiError(answer.problem, endpoint);
  return { tunnel, view: answer };
}
