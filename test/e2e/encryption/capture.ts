import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import type { Lab } from "../../../scripts/lab/lab";
import { findProgram } from "../../../scripts/programs";
import { installPackages } from "../../../scripts/setup-steps/debian-package";
import { waitFor } from "../../../scripts/wait";

export const paths = ["balancer", "dns", "link", "port", "replication"];
const knownText = new RegExp(`known-text-(${paths.join("|")}|[\\da-f-]{36})`, "g");

export interface Capture {
  /** The paths whose text was readable since the last call. */
  take(): Promise<string[]>;
  /** Resolves with tcpdump's counts. */
  stop(): Promise<string>;
}

/** Reads every packet that passes the lab's switch. */
export async function capture(lab: Lab): Promise<Capture> {
  if (findProgram("tcpdump") === undefined) await installPackages(["tcpdump"]);
  const [program, ...words] = lab.lan.network.command(
    ..."tcpdump -i br0 -B 524288 -U -w -".split(" "),
  );
  const child = spawn(program, words);
  const ended = once(child, "close");
  const seen = new Set<string>();
  let [tail, report] = ["", ""];
  child.stderr.on("data", (chunk) => (report += String(chunk)));
  child.stdout.setEncoding("latin1").on("data", (chunk: string) => {
    for (const [, path = ""] of (tail + chunk).matchAll(knownText)) seen.add(path);
    tail = (tail + chunk).slice(-50);
  });
  return {
    async take(): Promise<string[]> {
      // A fresh text proves that the capture has read all earlier packets.
      const fence = randomUUID();
      await waitFor("the capture", { deadlineMs: 60_000, everyMs: 500 }, async () => {
        await lab
          .host("h1")
          .shell(`bash -c 'echo known-text-${fence} >/dev/udp/${lab.plan.registry}/9'`);
        return seen.has(fence);
      });
      return paths.filter((path) => seen.delete(path));
    },
    async stop(): Promise<string> {
      child.kill();
      await ended;
      return report;
    },
  };
}
