/** The name server's only call to Docker. It does without dockerode, to stay small. */
import { get, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { dockerApiPath } from "../../../model/node/docker-api";
import type { Members } from "./own-names";

/** A question may wait for two calls, and Docker's resolver waits 4 s for its answer. */
const deadlineMs = 1500;

interface Network {
  readonly Containers: Readonly<
    Record<string, { readonly Name: string; readonly IPv4Address: string }>
  >;
}

/** A network lists a container before its first instruction. The list of containers does so later. */
export async function networkMembers(socketPath: string, network: string): Promise<Members> {
  const signal = AbortSignal.timeout(deadlineMs);
  const ask = (path: string): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      get({ socketPath, path, signal }, resolve).on("error", reject);
    });
  const version = dockerApiPath((await ask("/_ping")).resume().headers["api-version"]);
  const answer = await ask(`${version}/networks/${encodeURIComponent(network)}`);
  const { Containers } = (await json(answer)) as Network;
  if (answer.statusCode !== 200) throw new Error(`Docker answers ${answer.statusCode}`);
  return new Map(
    Object.values(Containers).map(({ Name, IPv4Address }) => [
      IPv4Address.replace(/\/.*/, ""),
      Name,
    ]),
  );
}
