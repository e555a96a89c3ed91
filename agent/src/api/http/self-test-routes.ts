/** The routes of a node's self-test, and the requests that other agents send to them. */
import { json } from "node:stream/consumers";
import { callBackSchema } from "../../contract/requests";
import { type Route, serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { SelfTestControl } from "../../ports/self-test";
import type { AgentRoute } from "./agent-routes";
import { type AgentAsker, refusalIn } from "./ask-agent";
import { parseBody } from "./input";
import { refuse } from "./problems";

const answerWithinMs = 10_000;

/** `selfTest` undefined: this agent has no machine to test. */
export function selfTestRoutes(selfTest: SelfTestControl | undefined): AgentRoute[] {
  const own = (): SelfTestControl => {
    if (!selfTest) throw refuse(409, "conflict", "this agent has no self-test");
    return selfTest;
  };
  return [
    serve(api.selfTest, () => own().ask({ always: false })),
    { ...serve(api.runSelfTest, () => own().ask({ always: true })), operates: "test a node" },
    {
      ...serve(api.callBack, async (_agent, request) => {
        const order = parseBody(callBackSchema, request, "the call-back");
        const view = await own().callBack(order);
        if (!view) throw refuse(404, "not-found", `this agent knows no node '${order.node}'`);
        return view;
      }),
      operates: "try a node's ports",
    },
  ];
}

/** Rejects if the agent refuses, or does not answer. */
export async function askRoute<Result>(
  asker: AgentAsker,
  { method, url }: Route<Result>,
  asked: { readonly origin: string; readonly token: string; readonly body?: unknown },
): Promise<Result> {
  const { message } = await asker.ask(new URL(url, asked.origin), {
    method,
    headers: { authorization: `Bearer ${asked.token}` },
    body: asked.body,
    signal: AbortSignal.timeout(answerWithinMs),
  });
  if (message.statusCode !== 200) throw await refusalIn(message);
  return (await json(message)) as Result;
}
