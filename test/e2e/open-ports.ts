import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { defaultPorts } from "../../agent/src/contract/limits";
import { run } from "../../scripts/command";
import type { Lab } from "../../scripts/lab/lab";
import type { LabHost } from "../../scripts/lab/lab-host";

const openByDesign = [22, defaultPorts.api];
/** The kernel accepts a connection within milliseconds, however busy the listening program is. */
const acceptsWithinMs = 2000;
/** A host has folders of its own, such as /tmp, so it may not see this file. */
const connects = readFileSync(join(__dirname, "connect.pl"), "utf8");

/** Whether a TCP connection from the machine that runs the test is accepted. */
export function accepts(address: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: address, port, timeout: acceptsWithinMs });
    const end = (accepted: boolean) => (): void => {
      socket.destroy();
      resolve(accepted);
    };
    socket.once("connect", end(true)).once("error", end(false)).once("timeout", end(false));
  });
}

/** As `accepts`, from the lab's switch. That is a stranger also where `allow` has the test's machine. */
export function acceptsFromSwitch(lab: Lab): typeof accepts {
  return acceptsBy((words) => lab.lan.network.command("perl", ...words));
}

/** As `accepts`, from a host of the lab. */
export function acceptsFrom(host: LabHost): typeof accepts {
  return acceptsBy((words) => host.enterCommand(["perl", ...words]));
}

function acceptsBy(perl: (words: string[]) => readonly [string, ...string[]]): typeof accepts {
  return async (address, port) => {
    const words = ["-e", connects, address, `${port}`, `${acceptsWithinMs / 1000}`];
    const [program, ...args] = perl(words);
    return (await run(program, args, { deadlineMs: 60_000 })) === "open";
  };
}

/**
 * The TCP ports that listen on the lab's running hosts and that a stranger can reach, but
 * for SSH and the API. Each entry is like `h1:9870`.
 */
export async function openToStrangers(
  lab: Pick<Lab, "hosts">,
  reaches = accepts,
): Promise<string[]> {
  const found = await Promise.all(
    lab.hosts.filter(({ isUp }) => isUp).map((host) => openOn(host, reaches)),
  );
  return found.flat();
}

async function openOn(host: LabHost, reaches: typeof accepts): Promise<string[]> {
  // Docker's proxy listens on each published port, so the list has those of containers too.
  const sockets = await host.shell("ss --no-header --listening --tcp --numeric");
  const listening = new Set([...sockets.matchAll(/:(\d+)\s/g)].map(([, port]) => Number(port)));
  const ports = [...listening].filter((port) => !openByDesign.includes(port)).sort((a, b) => a - b);
  const accepted = await Promise.all(ports.map((port) => reaches(host.address, port)));
  return ports.filter((_, index) => accepted[index]).map((port) => `${host.name}:${port}`);
}
