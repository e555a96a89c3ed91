import { join } from "node:path";
import { type Ground, Health, type MemberProps, MemberSet, Size } from "@covey/constructs";

export type RedisProps = MemberProps & { readonly password?: string };

const step = (name: string): string[] => ["sh", "/program/member.sh", name];

/** Three Redis servers, each with a Sentinel beside it. */
export class Redis extends MemberSet {
  constructor(cluster: Ground, name: string, props: RedisProps = {}) {
    super(cluster, name, props, {
      kind: "redis",
      members: { default: 3, least: 3, most: 3 },
      image: "redis:7.4.7",
      cpus: 0.5,
      memory: Size.mebibytes(512),
      dataAt: "/data",
      volume: { size: Size.gibibytes(2) },
      sharedPorts: [6379, 26379],
      program: join(__dirname, "program"),
      start: step("start"),
      passwords: { password: props.password, members: undefined },
      scratch: { "/tmp": Size.mebibytes(1) },
      container: { user: "999:999", readOnlyRoot: true },
      readiness: Health.command(step("is_ready"), { timeoutMs: 5000 }),
      health: Health.command(step("follows"), { intervalMs: 20_000, timeoutMs: 15_000 }),
      dnsNames: { primary: Health.command(step("leads"), { timeoutMs: 5000, minFailures: 1 }) },
      problems: { copies: Health.command(step("may_stop"), { timeoutMs: 30_000 }) },
      mayStop: { command: step("may_stop") },
      beforeStop: { command: step("hand_over") },
      last: "primary",
    });
  }

  clientEnv(): Record<string, string> {
    return { REDIS_HOST: this.hostForClients("primary"), REDIS_PORT: "6379", REDIS_USER: "app" };
  }

  clientSecrets(): Record<string, string> {
    return { "redis-password": this.password() };
  }
}
