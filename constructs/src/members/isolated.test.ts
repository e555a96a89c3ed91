import { synthesized } from "../../test/synthesized";
import { type Cluster, Host } from "../index";

const isolated = { isolated: true } as const;

it("puts each part of a PostgreSQL or a Valkey on the cluster network", () => {
  const find = synthesized(
    (cluster) => {
      cluster.addPostgres("db", { ...isolated, upgradeTo: 18 }).addDatabase("shop");
      cluster.addValkey("cache", isolated);
    },
    { backup: false },
    Host.ssh("root@10.0.0.1"),
  );
  const members = [find("service", "db"), find("service", "cache")];
  for (const one of members) {
    expect(one).toMatchObject({ instances: 1, env: { MEMBERS: "1", HOST: "0.0.0.0" } });
    expect(one["shared_ports"]).toBeUndefined();
  }
  for (const one of [...members, find("service", "db-database-shop"), find("job", "db-upgrade")])
    expect(one["network"]).toBe("cluster");
});

it("refuses several members", () => {
  expect(() =>
    synthesized((cluster) => cluster.addValkey("q", { ...isolated, members: 3 })),
  ).toThrow("Valkey 'q' with isolated: members is 3, must be 1");
});

it.each<[string, (cluster: Cluster) => unknown]>([
  ["a database's url", (on) => on.addPostgres("db", isolated).addDatabase("shop").url],
  [
    "a database's variables",
    (on) => on.addPostgres("db", isolated).addDatabase("shop").clientEnv(),
  ],
  ["PostgreSQL's variables", (on) => on.addPostgres("db", isolated).clientEnv()],
  ["Valkey's url", (on) => on.addValkey("q", isolated).url],
  ["Valkey's variables", (on) => on.addValkey("q", isolated).clientEnv()],
])("refuses %s, which would lead nowhere, and names uses", (_, add) => {
  expect(() => synthesized(add)).toThrow(/is isolated.*by uses/);
});
