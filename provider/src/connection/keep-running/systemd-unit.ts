import { frugalFlags, frugalSettings } from "./frugal";
import { InstallError } from "../install-error";
import type { NodeName } from "../network/node-network";
import type { NodePaths } from "../install/node-paths";

export const unitDirectory = "/etc/systemd/system";

export function unitName({ cluster, node }: NodeName): string {
  return `covey-${cluster}-${node}.service`;
}

/**
 * Name of the unit that moves the tasks before the machine shuts down. Node names have no dots, so
 * it is unique.
 */
export function shutdownUnitName({ cluster, node }: NodeName): string {
  return `covey-${cluster}-${node}.shutdown.service`;
}

/**
 * The unit's first line, which names its owner: `covey-a-b-c` may be node `c` of `a-b`, or `b-c` of
 * `a`.
 */
export function unitOwner({ cluster, node }: NodeName): string {
  return `# Runs node ${node} of Covey cluster ${cluster}.`;
}

/**
 * `KillMode=process`: Consul and containers outlive the agent (docs/decisions/0003). An agent that
 * exits with 0 has left its
 * cluster and is not restarted. `CPUWeight`: where systemd shares the processors between units, the
 * agent's nice value counts only within its own.
 * @param version of systemd: before 254 it does not support a growing delay
 */
export function unitText(
  name: NodeName,
  paths: NodePaths,
  runtime: string,
  version: number,
): string {
  const program = [runtime, ...frugalFlags];
  const agent = [paths.bundle, "agent", "--config", paths.config];
  const growingDelay = version >= 254 ? "RestartSteps=5\nRestartMaxDelaySec=30\n" : "";
  return `${unitOwner(name)}
[Unit]
Description=Covey agent of node ${name.node}, cluster ${name.cluster}
After=network-online.target docker.service
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
WorkingDirectory=${plain(paths.directory)}
Environment=${frugalSettings}
ExecStart=${[...program, ...agent].map((word) => quoted(word)).join(" ")}
UMask=0077
LimitNOFILE=65536
CPUWeight=1000
KillMode=process
TimeoutStopSec=15
Restart=on-failure
RestartSec=1
${growingDelay}
[Install]
WantedBy=multi-user.target
`;
}

/**
 * A unit that does something only when it stops. systemd stops units in reverse order of their
 * start, so agent, Docker and network still
 * run then. The agent's own unit also stops for an upgrade, which must be quick and must not move
 * tasks; for the same reason the script
 * does nothing unless the machine shuts down. The command ends within its own deadline of a minute.
 */
export function shutdownUnitText(name: NodeName, paths: NodePaths, runtime: string): string {
  const vacate = [runtime, paths.bundle, "vacate", "--config", paths.config];
  const script = `[ "$$(systemctl is-system-running)" != stopping ] || exec "$$0" "$$@"`;
  return `${unitOwner(name)}
[Unit]
Description=Move the tasks of node ${name.node}, cluster ${name.cluster}, before a shutdown
After=${unitName(name)} docker.service network.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStop=-/bin/sh -c '${script}' ${vacate.map((word) => quoted(word)).join(" ")}
TimeoutStopSec=75

[Install]
WantedBy=multi-user.target
`;
}

/** systemd.service(5), "COMMAND LINES": `%` begins a specifier in every setting. */
function quoted(text: string): string {
  return `"${plain(text)}"`;
}

function plain(text: string): string {
  refuseControl(text);
  return text.replaceAll("%", "%%");
}

/**
 * A line break would end the setting, and the program's path may not contain quotes, even escaped.
 */
function refuseControl(text: string): void {
  const odd = /[\p{Cc}"'\\$]/u.exec(text)?.[0];
  if (odd === undefined) return;
  throw new InstallError(
    "write the systemd unit",
    `the path ${JSON.stringify(text)} contains ${JSON.stringify(odd)}, which systemd does not accept in a program's path; give the node a data_dir without it`,
    "data_dir",
  );
}
