import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { linkAddress } from "../../model/link-address";
import type { RefusedLink } from "../../model/node/refused-link";
import { readListing } from "./attempts";
import { type Backend, type LinkFacts, noFacts } from "./facts";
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
  return { clock, reports, refusals, see };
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

describe("a connection without a link", () => {
  const task = {
    address: "10.216.0.3",
    owner: "jobs/report",
    isIsolated: true,
    targets: ["db"],
    usesConsul: false,
  };
  const factsWith = (addresses: string[]): LinkFacts => ({
    ...noFacts,
    targets: [
      { name: "db", backends: [], addresses },
      { name: "other", backends: [] },
    ],
    network: { subnet: "", ranges: [], nodes: [], isolation: "report", tasks: [task] },
  });
  const attempt = (to: string, port = 80) => ({ from: task.address, to, protocol: "tcp", port });

  it("names the owner of the client's address, and ends when the target turns out to be linked", async () => {
    const { clock, reports, refusals } = bench();
    refusals.saw(
      [attempt("10.216.4.3"), attempt(linkAddress("prod", "n1", "other"))],
      factsWith([]),
    );
    await clock.advanceSettled(0);
    const common = { protocol: "tcp", port: 80, client: "jobs/report", isolation: "report" };
    expect(reports.at(-1)).toEqual([
      { ...common, target: "10.216.4.3" },
      { ...common, target: "other" },
    ]);
    refusals.saw([], factsWith(["10.216.4.3"]));
    await clock.advanceSettled(0);
    expect(reports.at(-1)).toEqual([{ ...common, target: "other" }]);
  });

  it("ends when the target turns out to be in the client's scope", async () => {
    const { clock, reports, refusals } = bench();
    const knowing = (...addresses: string[]): LinkFacts => {
      const own = { owners: [task.owner], addresses, ports: [], chosen: [] };
      const scopes = {
        kind: "several",
        scopes: [own],
        declared: [],
        chosen: [],
        open: [],
      } as const;
      return { ...noFacts, network: { ...factsWith([]).network!, isolation: "scopes", scopes } };
    };
    refusals.saw([attempt("10.216.4.3")], knowing());
    await clock.advanceSettled(0);
    refusals.saw([], knowing("10.216.4.3"));
    await clock.advanceSettled(0);
    expect(reports).toMatchObject([[{ isolation: "enforce" }], []]);
  });

  it("ends when the client runs with other links", async () => {
    const { clock, reports, refusals } = bench();
    const facts = factsWith([]);
    refusals.saw([attempt("10.0.0.2")], facts);
    await clock.advanceSettled(0);
    const tasks = [{ ...task, targets: ["db", "api"] }];
    refusals.saw([], { ...facts, network: facts.network && { ...facts.network, tasks } });
    await clock.advanceSettled(0);
    expect(reports.map(({ length }) => length)).toEqual([1, 0]);
  });

  it("reports only a part of a scan", async () => {
    const { clock, reports, refusals } = bench();
    refusals.saw(
      Array.from({ length: 1000 }, (_, index) => attempt(`10.216.4.${index % 250}`, index)),
      factsWith([]),
    );
    await clock.advanceSettled(0);
    expect(reports.at(-1)).toHaveLength(16);
  });
});
