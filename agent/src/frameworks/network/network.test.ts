import { benchHealth } from "../../../test/benches/worker-bench";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { subnetsOf } from "../../model/node/cluster-network";
import type { RefusedLink } from "../../model/node/refused-link";
import { differingNodeProblems } from "./differing-nodes";
import { type Client, notLinkedProblems } from "./not-linked";
import { afterClaim, type Subnets } from "./subnets";

describe("a claim for a subnet", () => {
  const range = "10.216.0.0/20";
  const [first = "", second = "", third = "", fourth = ""] = subnetsOf(range);
  const claim = (before: Subnets, has?: string, announced = {}) =>
    afterClaim(before, "new", { range, has }, { isNode: (name) => name !== "gone", announced });

  it.each<[string, Subnets, string | undefined, string]>([
    ["the first one at first", { held: {} }, undefined, first],
    [
      "the next one, though an earlier one is free",
      { held: { a: second }, last: second },
      undefined,
      third,
    ],
    ["a removed node's after the end", { held: { gone: first }, last: fourth }, undefined, first],
    ["its stored one again", { held: { new: third } }, undefined, third],
    ["the free one that it has", { held: { new: third } }, fourth, fourth],
    ["another one than a peer's", { held: { a: first } }, first, second],
    ["one of the new range", { held: { new: "10.120.0.0/22" } }, "10.120.0.0/22", first],
  ])("gets %s", (_, before, has, subnet) => {
    expect(claim(before, has)?.held["new"]).toBe(subnet);
  });

  it("spares a subnet that a node has announced and the store lacks", () => {
    expect(claim({ held: {} }, undefined, { a: first })?.held).toEqual({ new: second });
  });

  it("gets none of a range that is used up", () => {
    expect(claim({ held: { a: first, b: second, c: third, d: fourth } })).toBeUndefined();
  });
});

describe("a connection without a link", () => {
  const ports = [{ name: "main", protocol: "tcp", containerPort: 5432, hostPort: 31_005 } as const];
  const db = {
    spec: taskSpec("db.1", { catalogName: "shop-db", ports }),
    status: { ...taskStatus("db.1", "n2", "TASK_RUNNING"), address: "10.216.4.3" },
  };
  const node = {
    name: "n2",
    address: "10.0.0.2",
    offered: [{ begin: 31_001, end: 32_000 }],
    tasks: [db],
  };
  const messages = (
    attempt: Partial<RefusedLink>,
    client: Partial<Client> = {},
    at = node,
  ): string[] =>
    notLinkedProblems(
      [
        {
          target: node.address,
          protocol: "tcp",
          port: 31_005,
          client: "jobs/report",
          isolation: "enforce",
          ...attempt,
        },
      ],
      {
        nodes: [at],
        scopeOf: (owner) => (owner === "jobs/preview" ? "pr-1" : "prod"),
        clientOf: () => ({ network: "cluster", ...client }),
      },
    ).map(({ kind, name, role, message }) => `${kind} ${name} in ${role}: ${message}`);

  it("names client, target and the line to add", () => {
    expect(messages({})).toEqual([
      `job report in jobs: connections from 'report' to 'shop-db' (31005/tcp) are refused, because it has no link there. If they are meant, change the props of 'report': add '"shop-db": "shop-db"' to links`,
    ]);
  });

  it.each<[Partial<RefusedLink>, string]>([
    [{}, 'isolation "enforce"'],
    [{ port: 25 }, 'isolation "enforce"'],
    [{ client: "jobs/preview" }, "the default isolation"],
    [{ port: 8500 }, "the default isolation"],
    [{ target: "169.254.169.254", port: 80 }, "the default isolation"],
  ])("is reported with the mode that would refuse it: %j", (attempt, mode) => {
    const said = messages({ ...attempt, isolation: "report" }).join();
    expect(said).toContain(`would be refused with ${mode}`);
  });

  it.each<[string, Partial<RefusedLink>, string, Partial<Client>]>([
    [
      "a task's address",
      { target: "10.216.4.3", port: 9 },
      ': "shop-db"',
      { links: { db: "shop-db" } },
    ],
    [
      "a neighbour's link",
      { target: "shop-db--primary" },
      '"shop-db--primary": "shop-db--primary"',
      { links: { db: "shop-db--primary" } },
    ],
    ["Consul", { port: 8500, client: "services/a" }, "consulToken: true", { consulToken: true }],
    ["Consul by a job", { port: 8500 }, "isolated: false", { isolated: false }],
    [
      "a cloud's metadata",
      { target: "169.254.169.254", port: 80 },
      "cloudMetadata: true",
      { cloudMetadata: true },
    ],
    ["a program of the machine", { port: 25 }, "25/tcp of node 'n2'", { isolated: false }],
  ])("to %s ends when the client follows the advice", (_, attempt, advice, mended) => {
    expect(messages(attempt).join()).toContain(advice);
    expect(messages(attempt, mended)).toEqual([]);
  });

  it("advises a database's roles, and never a host name that the client has", () => {
    const check = { ...benchHealth, kind: "command" } as const;
    const dnsNames = ["primary", "replica"].map((name) => ({ name, check }));
    const tasks = [{ ...db, spec: { ...db.spec, dnsNames } }];
    const lines = (client: Partial<Client>, at = node) =>
      messages({}, client, at)
        .join()
        .match(/(?<=(add|or) ').*?(?=')/g);
    expect(lines({ links: { db: "shop-db--primary" } }, { ...node, tasks })).toEqual([
      '"shop-db--replica": "shop-db--replica"',
    ]);
    expect(lines({}, { ...node, tasks })).toHaveLength(2);
    expect(lines({ links: { "shop-db": "cache" } })).toEqual(['"other-shop-db": "shop-db"']);
  });

  it("advises a client in a scope to write the target's whole name", () => {
    expect(messages({}, { scope: "staging" }).join()).toContain(`add '"shop-db": "/shop-db"'`);
  });

  it("names no service for a container's port, on which any may listen", () => {
    expect(messages({ port: 5432 }).join()).toMatch(/5432\/tcp of node 'n2'.*bare name/);
    expect(messages({ port: 5432 }).join()).not.toContain("shop-db");
  });

  it("is no problem at the host port of a task that has ended, or for a plain refusal", () => {
    expect(messages({ port: 31_006 })).toEqual([]);
    expect(messages({ isolation: undefined })).toEqual([]);
  });
});

it.each([
  [["enforce", "enforce", "enforce"], []],
  [[undefined, undefined], []],
  [["enforce", "report", "enforce"], ['n1 has isolation "report"']],
  [[undefined, "off"], ["n0 has no cluster network"]],
  [[undefined, undefined, "enforce"], ['n2 has isolation "enforce"']],
])("names the nodes that a deploy has left out among %j", (modes, named) => {
  const problems = differingNodeProblems(
    modes.map((isolation, index) => ({ name: `n${index}`, isolation })),
  );
  expect(
    problems.map(({ name, message }) => name + message.slice(2, message.indexOf(","))),
  ).toEqual(named);
});
