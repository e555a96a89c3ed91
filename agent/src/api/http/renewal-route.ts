/**
 * Both ends of a renewal. It uses the API and not gRPC, because only the API's handshake and port
 * are open to a node whose certificate has expired.
 */
import { json } from "node:stream/consumers";
import { TLSSocket } from "node:tls";
import { renewalSchema } from "../../contract/requests";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { RenewalRefusal, type SignRenewal } from "../../ports/renewal";
import type { Tls } from "../../ports/tls";
import type { AgentRoute } from "./agent-routes";
import { AgentAsker, refusalIn } from "./ask-agent";
import { parseBody } from "./input";
import { type ProblemError, refuse } from "./problems";

const answerWithinMs = 40_000;

/** `sign` undefined: this agent lacks the authority's key. */
export function renewalRoute(sign: SignRenewal | undefined): AgentRoute {
  return {
    ...serve(api.signRenewal, async (_agent, request) => {
      const { publicKey } = parseBody(renewalSchema, request, "the renewal");
      const { socket } = request.raw;
      const certificate =
        socket instanceof TLSSocket ? socket.getPeerX509Certificate()?.toString() : undefined;
      if (certificate === undefined)
        throw refusals.stranger("a renewal needs the node's present certificate in the handshake");
      if (!sign)
        throw refusals.unable(
          "this agent lacks the authority's key: a deploy gives it to the declared voters",
        );
      try {
        return { certificate: await sign({ certificate, publicKey }) };
      } catch (error) {
        throw error instanceof RenewalRefusal ? refusals[error.fault](error.message) : error;
      }
    }),
    operates: "renew a node's certificate",
    done: "had a node's certificate renewed by",
  };
}

const refusals: Record<RenewalRefusal["fault"], (why: string) => ProblemError> = {
  stranger: (why) => refuse(403, "forbidden", why),
  "bad-key": (why) => refuse(400, "bad-request", why),
  unable: (why) => refuse(409, "conflict", why),
};

/** Resolves to the certificate that the agent at `origin` has signed. */
export async function askForRenewal(
  origin: string,
  { tls, token }: { readonly tls: Tls; readonly token: string },
  publicKey: string,
): Promise<string> {
  const { method, url } = api.signRenewal;
  const { message } = await new AgentAsker(tls).ask(new URL(url, origin), {
    method,
    headers: { authorization: `Bearer ${token}` },
    body: { publicKey },
    identity: { cert: tls.cert, key: tls.key },
    signal: AbortSignal.timeout(answerWithinMs),
  });
  if (message.statusCode === 200)
    return ((await json(message)) as { certificate: string }).certificate;
  throw await refusalIn(message);
}
