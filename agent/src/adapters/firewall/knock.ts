/**
 * A node that the others do not know yet reaches only their APIs. It proves itself there by a TLS
 * handshake with its certificate, and sends no request. So an agent of any version can be knocked at.
 */
import { connect, type TLSSocket } from "node:tls";
import { removedWords } from "../../model/node/revocation";
import type { Knock } from "../../ports/firewall";
import type { Tls } from "../../ports/tls";
import { issuerOf } from "../tls/holder";

const deadlineMs = 4000;

interface KnockOptions {
  readonly tls: Tls;
  /** The knock comes from the node's address, which is the one that the others must let in. */
  readonly address: string;
  readonly port: number;
  /** A voter has answered that a deploy has removed this node. */
  readonly removed: () => void;
}

export function knocker({ tls, address, port, removed }: KnockOptions): Knock {
  const route = { port, localAddress: address, family: 4 };
  return (host) =>
    new Promise((resolve, reject) => {
      const { ca, cert, key } = tls;
      const socket = connect({ ca, cert, key, ...route, host, timeout: deadlineMs }, () => {
        resolve(socket.remoteAddress ?? host);
        socket.end();
      });
      socket.on("timeout", () => socket.destroy(new Error(`no answer within ${deadlineMs} ms`)));
      socket.on("error", reject).on("data", (answer: Buffer) => {
        if (answer.includes(removedWords)) removed();
      });
    });
}

/**
 * Calls `admit` with the address of each client that has shown a node's certificate. The handshake
 * has proven that the client holds the key, and the cluster's authority signs only for nodes.
 */
export function hearKnocks(
  tls: Pick<Tls, "ca">,
  admit: (address: string) => void,
  refuses: (name: string, certifiedMs: number) => boolean,
): (socket: TLSSocket) => void {
  return (socket) => {
    const shown = socket.getPeerX509Certificate();
    const isNode = shown && issuerOf(shown, tls.ca) && Date.parse(shown.validTo) > Date.now();
    if (!isNode || socket.remoteAddress === undefined) return;
    if (refuses(shown.subject.replace(/^CN=/, ""), Date.parse(shown.validFrom)))
      socket.end(removedWords);
    else admit(socket.remoteAddress);
  };
}
