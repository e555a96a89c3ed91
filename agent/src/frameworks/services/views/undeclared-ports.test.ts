import { undeclaredPortProblems } from "./undeclared-ports";

const ports = [{ name: "main", containerPort: 80, protocol: "tcp" } as const];
const services = [{ spec: { name: "db", ports, sharedPorts: [90], network: "bridge" as const } }];

it.each([
  ["a declared port", {}, 0],
  ["a shared port", { port: 90 }, 0],
  ["another port", { port: 81 }, 1],
  ["another protocol", { protocol: "udp" }, 1],
  ["another port of a further name", { target: "db--primary", port: 81 }, 1],
  ["a port to which the client has no link", { port: 81, isolation: "enforce" as const }, 0],
  ["an unknown service", { target: "other", port: 81 }, 0],
])("judges links that two nodes have refused at %s", (_, changes, count) => {
  const node = {
    attached: true,
    refusedLinks: [{ target: "db", protocol: "tcp", port: 80, ...changes }],
  };
  expect(undeclaredPortProblems(services, [node, node])).toHaveLength(count);
  expect(undeclaredPortProblems(services, [{ ...node, attached: false }])).toEqual([]);
});

it("asks for a port on the cluster network only for a client on the bridge", () => {
  const all = [...services, { spec: { name: "api", ports: [], network: "cluster" as const } }];
  const from = (client: string) => [
    { attached: true, refusedLinks: [{ target: "api", protocol: "tcp", port: 81, client }] },
  ];
  expect(undeclaredPortProblems(all, from("db"))).toHaveLength(1);
  expect(undeclaredPortProblems(all, from("api"))).toEqual([]);
});
