import { join } from "node:path";
import { defaultPort, Health, MemberSet } from "@covey/constructs";
import type { Ground, MemberProps, Usable, Written } from "@covey/constructs";

/** Three servers of the message broker NATS, whose streams survive the loss of one. */
export class Nats extends MemberSet implements Usable {
  readonly link: string;
  readonly port: number;

  constructor(cluster: Ground, name: string, props: Written<MemberProps> = {}) {
    const port = defaultPort(cluster, name, 4222);
    const routePort = defaultPort(cluster, name, 6222);
    super(cluster, name, props, {
      kind: "nats",
      members: { default: 3, least: 3, most: 3 },
      image: "nats:2.12-alpine",
      cpus: 0.5,
      memory: "256MiB",
      dataAt: "/data",
      volume: { size: "2GiB" },
      sharedPorts: [port, routePort],
      ports: [{ name: "monitor", port: 0 }],
      program: join(__dirname, "program"),
      start: ["sh", "/program/start.sh"],
      env: { CLIENT_PORT: `${port}`, ROUTE_PORT: `${routePort}` },
      passwords: { password: undefined, members: undefined },
      readiness: Health.http("/healthz", { timeout: "3s" }),
      problems: { space: Health.command(["sh", "/program/space.sh"], { timeout: "30s" }) },
      scratch: { "/tmp": "1MiB" },
      container: { user: "1000:1000", readOnlyRoot: true },
    });
    this.link = this.service.link;
    this.port = port;
  }

  urlAt(host: string): string {
    return `nats://app:${this.password()}@${host}:${this.port}`;
  }
}
