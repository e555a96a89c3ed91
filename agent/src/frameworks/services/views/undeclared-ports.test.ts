import { undeclaredPortProblems } from "./undeclared-ports";

const ports = [{ name: "main", containerPort: 80, protocol: "tcp" } as const];
const services = [{ spec: { name: "db", ports, sharedPorts: [90] } }];

it.each([
  ["a declared port", {}, 0],
  ["a shared port", { port: 90 }, 0],
  ["another port", { port: 81 }, 1],
  ["another protocol", { protocol: "udp" }, 1],
  ["another port of a further name", { target: "db--primary", port: 81 }, 1],
  ["an unknown service", { target: "other", port: 81 }, 0],
])("judges links that two nodes have refused at %s", (_, changes, count) => {
  const node = {
    attached: true,
    refusedLinks: [{ target: "db", protocol: "tcp", port: 80, ...changes }],
  };
  expect(undeclaredPortProblems(services, [node, node])).toHaveLength(count);
  expect(undeclaredPortProblems(services, [{ ...node, attached: false }])).toEqual([]);
});
