import { defaultNodeTiming } from "../../provider-data";
import type { Deadline } from "../../waiting";
import { type NodeAccess, ownClient } from "../node-access";
import { awaitNode } from "./await-node";

jest.mock("../node-access", () => ({ ownClient: jest.fn() }));

/** Each look at the agent takes one step, and a deadline lasts for three. */
async function stepsUntilEnd(each: (step: number, others: Set<string>) => object | undefined) {
  let step = 0;
  let now: object | undefined;
  const attachedNodes = new Set<string>();
  const client = {
    agent: () => {
      now = each(++step, attachedNodes);
      return now ? Promise.resolve({ node: "n1", ...now }) : Promise.reject(new Error("refused"));
    },
    status: () => Promise.resolve({ voters: [{ name: "v", status: "alive" }], ...now }),
    close: () => undefined,
  };
  jest.mocked(ownClient).mockReturnValue(client as never);
  const until = (last: number): Deadline =>
    ({
      ms: 3,
      get signal() {
        return step < last ? new AbortController().signal : AbortSignal.abort();
      },
      anew: (ms: number) => until(step + ms),
      throwIfInterrupted: () => undefined,
    }) as Deadline;
  const { kind } = await awaitNode({
    keeper: { look: () => Promise.resolve({ agentPid: 1, isKept: true }) },
    access: { node: "n1", api: "n1" } as NodeAccess,
    timing: { ...defaultNodeTiming, pollMs: 0 },
    deadline: until(3),
    attachedNodes,
  });
  return [kind, step];
}

it("waits for a slow node as long as other nodes attach", async () => {
  const ended = await stepsUntilEnd((step, others) => {
    others.add(`node ${Math.floor(step / 2)}`);
    return step === 100 ? { attached: true } : undefined;
  });
  expect(ended).toEqual(["attached", 100]);
});

it("waits while the agent gets further", async () => {
  const stages = [undefined, {}, { master: { name: "v" } }, { attached: true }];
  expect(await stepsUntilEnd((step) => stages[Math.floor(step / 3)])).toEqual(["attached", 9]);
});

it("gives up on an agent that only comes and goes", async () => {
  expect(await stepsUntilEnd((step) => (step % 2 === 0 ? {} : undefined))).toEqual(["failed", 5]);
});
