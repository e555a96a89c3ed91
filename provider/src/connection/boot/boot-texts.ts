import { InstallError } from "../install-error";
import type { NodeName } from "../network/node-network";
import { unitOwner } from "../keep-running/systemd-unit";
import { quoted, withVariables } from "../shell/quoting";
import scripts from "./generated.json";

/** Files that make a machine start a node. The first lines of each name the node that owns it. */

/**
 * Name of the script in /etc/init.d and of the file in /etc/cron.d; cron skips names with a dot.
 */
export function entryName({ cluster, node }: NodeName): string {
  return `covey-${cluster}-${node}`;
}

export function isEntryOf(name: NodeName, text: string): boolean {
  return text.split("\n", 2).includes(unitOwner(name));
}

/** @param boot path of the node's boot.sh */
export function openrcScript(name: NodeName, boot: string): string {
  const { node, cluster } = name;
  const description = `Covey agent of node ${node}, cluster ${cluster}`;
  const body = withVariables(scripts.openrc, {
    description,
    NODE: `${cluster}/${node}`,
    BOOT: boot,
  });
  return `#!/sbin/openrc-run\n${unitOwner(name)}\n${body}`;
}

/**
 * update-rc.d, insserv and chkconfig read its header (LSB 5.0, "Init Script Actions" and "Comment
 * Conventions").
 */
export function sysvScript(name: NodeName, boot: string): string {
  return `#!/bin/sh
${unitOwner(name)}
# chkconfig: 2345 99 01
# description: Covey agent of node ${name.node}, cluster ${name.cluster}
### BEGIN INIT INFO
# Provides:          ${entryName(name)}
# Required-Start:    $remote_fs $network
# Required-Stop:     $remote_fs $network
# Should-Start:      $syslog $time docker
# Should-Stop:       docker
# Default-Start:     2 3 4 5
# Default-Stop:      0 1 6
# Short-Description: Covey agent of node ${name.node}, cluster ${name.cluster}
### END INIT INFO
${withVariables(scripts.sysv, { BOOT: boot })}`;
}

/** A file for /etc/cron.d, whose lines name a user. */
export function cronFile(name: NodeName, boot: string): string {
  return `${unitOwner(name)}\n@reboot root ${cronCommand(boot)}\n`;
}

/** The line between the markers of a user's crontab. */
export function crontabLine(boot: string): string {
  return `@reboot ${cronCommand(boot)}`;
}

/** crontab(5): a command ends with its line, and an unescaped `%` in it is a new line. */
function cronCommand(boot: string): string {
  const odd = /\p{Cc}/u.exec(boot)?.[0];
  if (odd !== undefined)
    throw new InstallError(
      "write the cron entry",
      `the path ${JSON.stringify(boot)} contains ${JSON.stringify(odd)}, which cron does not accept in a command; give the node a data_dir without it`,
      "data_dir",
    );
  return `/bin/sh ${quoted(boot).replaceAll("%", "\\%")} start`;
}
