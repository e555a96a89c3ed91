import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { linkAddress } from "../../model/link-address";
import type { RefusedLink } from "../../model/node/refused-link";
import { readListing } from "./attempts";
import { type Backend, noFacts } from "./facts";
import { Refusals } from "./refusals";

function bench() {
  const clock = new VirtualClock();
  const reports: (readonly RefusedLink[])[] = [];
  const tasks = ["2", "3"].map((id) => ({
    spec: taskSpec(id, { links: { db: "db" }, labels: {} }),
    status: taskStatus(id, "n1", "TASK_RUNNING"),
  }));
  const refusals = new Refusals(
    {
      clock,
      tasks: () => tasks,
      containerOf: (id) => Promise.resolve({ addresses: [`172.18.0.${id}`] }),
      report: (refused) => void reports.push(refused),
    },
    { cluster: "prod", node: "n1", address: "10.0.0.1" },
  );
  const attempt = { from: "172.18.0.3", to: linkAddress("prod", "n1", "db"), protocol: "tcp" };
  const see = (ports: number[], backends: Backend[] = []) => {
    refusals.saw(
      ports.map((port) => ({ ...attempt, port })),
      { ...noFacts, targets: [{ name: "db", backends }] },
    );
    return clock.advanceSettled(240_000);
  };
  return { reports, see };
}

describe("a refused port", () => {
  it("is reported once with its client, until five minutes after the last attempt", async () => {
    const { reports, see } = bench();
    await see([81]);
    await see([81]);
    expect(reports).toEqual([[{ target: "db", protocol: "tcp", port: 81, client: "3" }]]);
    await see([]);
    expect(reports.at(-1)).toEqual([]);
  });

  it("is forgotten when an instance has it", async () => {
    const { reports, see } = bench();
    await see([81]);
    await see(
      [81],
      [{ address: "10.0.0.2", protocol: "tcp", containerPort: 81, hostPort: 31_000 }],
    );
    expect(reports.at(-1)).toEqual([]);
  });

  it("is one of 16 after a scan", async () => {
    const { reports, see } = bench();
    await see(Array.from({ length: 1024 }, (_, port) => port));
    expect(reports.map(({ length }) => length)).toEqual([16]);
  });

  it("does not change the listed rules", () => {
    const listing = (rest: string) =>
      readListing(
        `table inet t {\n\tset refused_udp {\n\t\tsize 1024${rest}\n\t}\n\tchain c {\n\t}\n}`,
      );
    const { rules, attempts } = listing(
      "\t# count 2\n\t\telements = { 10.0.0.2 . 241.0.0.1 . 53 expires 9s4ms,\n\t\t 10.0.0.2 . 241.0.0.1 . 54 timeout 20s expires 1s }",
    );
    expect(rules).toBe(listing("").rules);
    expect(rules).toContain("chain c");
    expect(attempts).toEqual(
      [53, 54].map((port) => ({ from: "10.0.0.2", to: "241.0.0.1", protocol: "udp", port })),
    );
  });
});
