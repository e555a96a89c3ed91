import { balancerEnv } from "@covey/agent/contract";
import { objectionTo, type Running } from "./closing-ports";

const address = "10.0.0.1";
const stranger = "198.51.100.7";
const main = { name: "main", containerPort: 80, protocol: "tcp" };
const hosted = { network: "host" };
const balancer = {
  ...hosted,
  sharedPorts: [443, 8404],
  env: balancerEnv({ stats: { port: 8404 } }),
};
const database = { ...hosted, sharedPorts: [5432], volumes: [{}] };

function running(service: object, ports: object[] = []): Running {
  const spec = { name: "app", network: "bridge", env: {}, ports: [], ...service };
  const tasks = [{ id: "app.1", service: "app", ports }];
  return { address, nodes: [address], tasks, services: [spec] } as unknown as Running;
}

const drawn = running({ ports: [main] }, [{ ...main, hostPort: 31_005 }]);
const fixed = (more = {}): Running => {
  const ports = [{ ...main, hostPort: 7777, ...more }];
  return running({ ports }, ports);
};
const withCall = (state: Running, port: number, to = address) =>
  objectionTo(state, [{ from: stranger, to, port }], false);

it.each([
  ["a fixed host port", fixed(), 7777],
  [
    "a port on the host's network",
    running({ ...hosted, ports: [main] }, [{ ...main, hostPort: 80 }]),
    80,
  ],
  ["a shared port of an own proxy", running({ ...hosted, sharedPorts: [8080] }), 8080],
])("objects to %s without a client, unless the program lists its clients", (_what, state, port) => {
  expect(objectionTo(state, [], true)).toContain(`service 'app' has the fixed port ${port}`);
  expect(objectionTo(state, [], false)).toBeUndefined();
});

it.each([
  ["a drawn port", drawn],
  ["a public port", fixed({ public: true })],
  ["a public shared port", running({ ...hosted, sharedPorts: [80], publicSharedPorts: [80] })],
  ["a load balancer", running(balancer)],
  ["a database", running(database)],
])("accepts %s that no stranger uses", (_what, state) => {
  expect(objectionTo(state, [], true)).toBeUndefined();
});

it.each([
  ["service 'app'", drawn, 31_005],
  ["service 'app'", running(database), 5432],
  ["service 'app'", running(balancer), 8404],
  ["service 'app'", running({ ...hosted, env: { COVEY_CHOSEN_PORTS: "1883-1883" } }), 1883],
  ["service 'app'", running({ ...hosted, env: { COVEY_CHOSEN_PORTS: "ephemeral" } }), 40_000],
  ["task 'app.1'", { ...drawn, services: [] }, 31_005],
  ["DNS", drawn, 53],
  ["Consul", drawn, 8500],
  ["Covey", drawn, 7441],
])("names a stranger who uses a port of %s, in a line to copy (case %#)", (owner, state, port) => {
  const text = withCall(state, port);
  expect(text).toContain(`${stranger} uses port ${port} of ${owner}`);
  expect(text).toContain(`\n  firewall: { allow: ["${stranger}"] }`);
});

it.each([
  ["SSH", drawn, 22],
  ["the API", drawn, 7440],
  ["a listener", running(balancer), 443],
  ["a public port", fixed({ public: true }), 7777],
  ["a public name server", fixed({ front: 53, public: true }), 53],
])("accepts strangers at %s", (_what, state, port) => {
  expect(withCall(state, port)).toBeUndefined();
});

it("counts the machine's other addresses only for tasks on its network", () => {
  expect(withCall(drawn, 53, "203.0.113.1")).toBeUndefined();
  expect(withCall(running(database), 5432, "203.0.113.1")).toContain("uses port 5432");
});
