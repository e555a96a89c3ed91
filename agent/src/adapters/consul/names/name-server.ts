import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";
import type { Socket } from "node:net";
import { exchange, framed, framesOf } from "./exchange";
import type { Protocol, Server } from "./exchange";
import { addressAnswer, emptyAnswer, hasRecords, questionOf, rcode, rcodeOf } from "./message";
import type { OwnName } from "./own-names";
import { consulDeadlineMs, RestartingConsul, type Waiting } from "./restarting-consul";

export interface NameServerOptions {
  /** Where the server listens, over UDP and TCP. */
  readonly at: Server;
  /** The server that knows the cluster's names. */
  readonly consul: Server;
  /** The servers that know all other names; read for each question, because they change. */
  resolvers(): readonly Server[];
  /** Whether this address may ask for names outside the cluster. */
  isKnown(address: string): Promise<boolean>;
  /** undefined: the client is no container with a link or an alias of this name. */
  ownName(name: string, client: string): Promise<OwnName | undefined>;
  readonly time: Waiting;
}

/** Three tries fit into the 5 s after which most programs ask again. */
const resolverDeadlineMs = 1500;
const idleDeadlineMs = 10_000;
/** The most simultaneous questions and connections; more are a flood. */
const atMost = 1000;

/**
 * Answers everybody who asks for the cluster's names, and known clients for all other names. Consul
 * cannot tell clients apart: with resolvers configured, it would resolve names for the whole
 * internet.
 */
export class NameServer {
  private underWay = 0;
  private readonly udp = createSocket("udp4");
  private readonly tcp = createServer((socket) => void this.serve(socket));

  private readonly consul: RestartingConsul;

  constructor(private readonly options: NameServerOptions) {
    this.consul = new RestartingConsul(options.time);
    this.tcp.maxConnections = atMost;
    this.udp.on("message", (message, { address, port }) => {
      void this.answer(message, address, "udp").then((answer) => {
        // A client that is gone does not need the answer.
        if (answer) this.udp.send(answer, port, address, () => undefined);
      });
    });
  }

  /** Rejects if the address is in use, and may then be repeated. */
  async listen(protocol: Protocol): Promise<void> {
    const { address, port } = this.options.at;
    const socket =
      protocol === "udp" ? this.udp.bind(port, address) : this.tcp.listen(port, address);
    await once(socket, "listening");
  }

  close(): void {
    this.tcp.close();
    this.udp.close();
  }

  private async serve(socket: Socket): Promise<void> {
    const client = socket.remoteAddress ?? "";
    socket.setTimeout(idleDeadlineMs, () => socket.destroy());
    try {
      for await (const message of framesOf(socket)) {
        const answer = await this.answer(message, client, "tcp");
        if (!answer) break;
        socket.write(framed(answer));
      }
      socket.end();
    } catch {
      socket.destroy();
    }
  }

  /** undefined: the message is not a question, or there are too many. */
  private async answer(
    message: Buffer,
    client: string,
    protocol: Protocol,
  ): Promise<Buffer | undefined> {
    const question = questionOf(message);
    if (!question || this.underWay >= atMost) return undefined;
    this.underWay += 1;
    try {
      const forward = () => this.forward({ message, ...question }, client, protocol);
      const own = await this.options.ownName(question.labels.join("."), client);
      if (!own) return await forward();
      const usual = own.yields ? await forward() : undefined;
      return usual && hasRecords(usual) ? usual : addressAnswer(message, question.end, own.address);
    } catch {
      return emptyAnswer(message, question.end, rcode.serverFailure);
    } finally {
      this.underWay -= 1;
    }
  }

  private async forward(
    asked: { readonly message: Buffer; readonly end: number; readonly labels: readonly string[] },
    client: string,
    protocol: Protocol,
  ): Promise<Buffer> {
    const zone = asked.labels.at(-1);
    if (zone !== "consul" && zone !== "arpa") return await this.outside(asked, client, protocol);
    const ask = (withinMs: number) => exchange(this.options.consul, protocol, asked, withinMs);
    const answer = await (zone === "consul" ? this.consul.answer(ask) : ask(consulDeadlineMs));
    if (!answer) return emptyAnswer(asked.message, asked.end, rcode.serverFailure);
    // The address belongs to no node of the cluster.
    const isForeign = zone === "arpa" && rcodeOf(answer) === rcode.nameError;
    return isForeign && (await this.options.isKnown(client))
      ? await this.outside(asked, client, protocol)
      : answer;
  }

  private async outside(
    asked: { readonly message: Buffer; readonly end: number },
    client: string,
    protocol: Protocol,
  ): Promise<Buffer> {
    if (!(await this.options.isKnown(client)))
      return emptyAnswer(asked.message, asked.end, rcode.refused);
    let last = emptyAnswer(asked.message, asked.end, rcode.serverFailure);
    for (const server of this.options.resolvers()) {
      const answer = await exchange(server, protocol, asked, resolverDeadlineMs).catch(() => last);
      if (rcodeOf(answer) === rcode.noError || rcodeOf(answer) === rcode.nameError) return answer;
      last = answer;
    }
    return last;
  }
}
