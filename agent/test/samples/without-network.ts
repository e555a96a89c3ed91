/** The inputs from which release 0.4.0 made `without-network-0.4.0.json`. */
import { taskSpec } from "./specs";

export const place = {
  cluster: "prod",
  node: "n1",
  address: "10.0.0.1",
  network: undefined,
  dns: "10.0.0.1",
  dnsSearch: ["service.consul"],
  consulPort: 8500,
};

const port = { containerPort: 53, hostPort: 31_005 };
const backends = ["10.0.0.1", "10.0.0.2"].flatMap((address) =>
  (["tcp", "udp"] as const).map((protocol) => ({ ...port, address, protocol })),
);

export const linkFacts = {
  targets: [
    { name: "names", backends },
    { name: "down", backends: [] },
  ],
  fronts: [{ front: 53, protocol: "udp", hostPort: 31_005 } as const],
  bridges: ["docker0"],
};

export const tunnelFacts = {
  own: { address: "10.0.0.1", stage: "sealed", mtu: 1420 },
  peers: [{ address: "10.0.0.2", stage: "sealed", publicKey: "b" }],
  bypass: { tcp: [22, 7440], udp: [7442] },
} as const;

const ports = [{ ...port, name: "main", protocol: "tcp" } as const];
export const tasks = [
  taskSpec("linked", { ports, links: { db: "db" } }),
  taskSpec("aliased", { links: { db: "db" }, container: { aliases: ["Me"] } }),
  taskSpec("hosted", { ports, network: "host" }),
];
