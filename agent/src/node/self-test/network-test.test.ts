import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { MemberRecord } from "../../model/mesh/member";
import type { NetworkView } from "../../model/node/cluster-network";
import type { ContainerOutcome, ProbeFaults } from "../../ports/self-test";
import { NetworkTest } from "./network-test";

const peer = { name: "n2", mesh: { address: "10.0.0.2", port: 1 }, apiPort: 2 } as MemberRecord;
const view: NetworkView = {
  range: "10.216.0.0/14",
  subnet: "10.216.4.0/22",
  isolation: "enforce",
  isEnding: false,
};
const ran = (faults: ProbeFaults): ContainerOutcome => ({
  kind: "ran",
  faults: { outbound: "ECONNREFUSED", ...faults },
});

function bench(outcome: ContainerOutcome, closed: number[] = []) {
  const clock = new VirtualClock();
  const network = {
    view: (): NetworkView | undefined => view,
    obstacle: undefined as string | undefined,
  };
  const test = new NetworkTest(
    {
      clock,
      network,
      peers: () => [peer],
      machine: {
        runContainer: ({ meanwhile }) => meanwhile(1).then(() => outcome),
        askNetworkCall: () => Promise.resolve({ closed, wallMs: 0 }),
      },
    },
    { address: "10.0.0.1", apiPort: 7440 },
  );
  return { clock, network, test };
}

it.each<[string, string, ContainerOutcome, number[]]>([
  ["ok", "another machine reached it", ran({}), []],
  ["error", "does not reach its link (ETIMEDOUT)", ran({ link: "ETIMEDOUT" }), []],
  ["error", "ufw allow in on br-covey-tasks", ran({ dns: "ETIMEOUT" }), []],
  ["error", "from covey-wg to br-covey-tasks", ran({}), [8080]],
  ["error", "an isolated container has reached", ran({ outbound: undefined }), []],
  ["error", "(no such network)", { kind: "refused", said: "no such network" }, []],
])("says %s, '%s'", async (status, words, outcome, closed) => {
  const [result] = await bench(outcome, closed).test.run(["start", "dns"]);
  expect(result?.status).toBe(status);
  expect(result?.message).toContain(words);
});

it("says nothing on a node without the network, and asks for no further test", async () => {
  const { test, network } = bench(ran({}));
  network.view = () => undefined;
  expect([test.canTestMore(), test.obstacles(), await test.run(["start"])]).toEqual([
    false,
    [],
    [],
  ]);
});

it("fails a node that has waited two minutes for its subnet, and tests it when it has one", async () => {
  const { test, network, clock } = bench(ran({}));
  network.obstacle = "it waits for a subnet";
  expect(test.obstacles()).toMatchObject([{ status: "skipped" }]);
  await clock.advanceSettled(120_000);
  expect(test.obstacles()).toMatchObject([{ status: "error" }]);
  expect(test.canTestMore()).toBe(false);
  network.obstacle = undefined;
  expect([test.obstacles(), test.canTestMore()]).toEqual([[], true]);
});
