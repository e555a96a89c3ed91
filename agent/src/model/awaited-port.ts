/** The default readiness: an instance of a service without checks is ready while its port listens. */
import type { HealthCheck } from "./task/health";
import { askedFields, readinessPace } from "./task/health";

/** A service as the API takes it, or as it is stored. */
interface Shape {
  readonly ports?:
    | readonly {
        readonly name: string;
        readonly protocol?: string | undefined;
        readonly hostPort?: number | undefined;
      }[]
    | undefined;
  readonly health?: object | undefined;
  readonly readiness?: object | undefined;
  readonly awaitPort?: boolean | undefined;
  readonly volumes?: readonly unknown[] | undefined;
  readonly exclusive?: boolean | undefined;
}

/** The check that a service gets. undefined: it has a check of its own or no TCP port, or opts out. */
export function portReadinessOf(service: Shape): HealthCheck | undefined {
  const { ports = [], health, readiness, awaitPort = true } = service;
  const port = ports.find(({ protocol }) => protocol !== "udp");
  if (!port || !awaitPort || (health ?? readiness)) return undefined;
  return {
    kind: "tcp",
    port: port.name,
    path: askedFields.path.default,
    // Nearly every task has this check, so it runs at half the usual pace.
    intervalMs: 2000,
    minFailures: 2,
    timeoutMs: askedFields.timeoutMs.default,
    ...readinessPace,
    passive: true,
  };
}

/**
 * Whether an update tries out the check of the port when a service gains or loses it. If the old
 * instance may have to end first, that trial would itself be an outage, so running instances stay.
 */
export function updatesForPort({ ports = [], volumes = [], exclusive }: Shape): boolean {
  return !exclusive && volumes.length === 0 && ports.every((one) => one.hostPort === undefined);
}
