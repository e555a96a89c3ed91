/** The log driver that a node gives to each task which names none. */
import type { ContainerOptions } from "../task/container";

export interface LogDriver {
  readonly name: string;
  readonly options: Readonly<Record<string, string>>;
}

/** These drivers write a file of the node, and the others send the output away. */
export function writesFile(driver: string): boolean {
  return driver === "json-file" || driver === "local";
}

/** Docker refuses the option `tag` for a driver that does not know it. */
const taggedDrivers = ["awslogs", "fluentd", "gelf", "journald", "splunk", "syslog"];

/**
 * The driver as one task gets it. In blocking mode, a receiver that is down would stop the task at
 * its next line, and Docker would leave that line out of its copy for `covey logs`.
 */
export function driverOfTask(
  { name, options }: LogDriver,
  taskId: string,
): NonNullable<ContainerOptions["logDriver"]> {
  const all = {
    ...(taggedDrivers.includes(name) && { tag: taskId }),
    ...(!writesFile(name) && { mode: "non-blocking", "cache-disabled": "false" }),
    ...options,
  };
  return { name, options: Object.entries(all).map(([name, value]) => ({ name, value })) };
}

/**
 * A container without an image, by which Docker judges a driver. Docker checks the driver's name and
 * options when it creates the container. A start connects the driver, and then finds no program.
 */
export function trialContainer({ name, options }: LogDriver): object {
  const LogConfig = { Type: name, Config: options };
  return {
    Cmd: ["/covey-tries-the-log-driver"],
    NetworkDisabled: true,
    HostConfig: { AutoRemove: true, NetworkMode: "none", LogConfig },
  };
}

/** Docker's own words in an error of its client. They may quote options, so secrets are taken out. */
export function refusalOfDriver(message: string, { options }: LogDriver): string {
  return Object.entries(options)
    .filter(([name, value]) => /token|password|secret|key$/i.test(name) && value !== "")
    .reduce((text, [, secret]) => text.replaceAll(secret, "[secret]"), message)
    .replace(/^\(HTTP code \d+\)[^-]*- /, "")
    .replaceAll(/(?<=:\/\/)[^\s"]+@/g, "[secret]@")
    .trim();
}
