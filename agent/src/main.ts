import { errorMessage } from "./model/error-message";
import type { RenewalOrder } from "./lib/x509/index";

/**
 * The `covey` program. `covey agent` is the agent itself, and all other commands talk to one. Each
 * half is loaded only when needed, so that a command starts fast and an agent stays small.
 */
async function main(argv: readonly string[]): Promise<void> {
  const [command, option, file, ...more] = argv.slice(2);
  // Supervisors start an agent with exactly these words. The full command line parser would stay in
  // the agent's memory.
  if (command === "agent" && option === "--config" && file !== undefined && more.length === 0) {
    (await import("./adapters/system/heap.js")).tuneHeap();
    const { runAgent } = await import("./wiring/agent.js");
    await runAgent(file);
  } else if (command === "names" && option !== undefined && file !== undefined) {
    // Only an agent starts this (adapters/consul/names/names-process.ts).
    const { serveNames } = await import("./adapters/consul/names/serve-names.js");
    await serveNames(option, file);
  } else if (command === "self-test-probe") {
    // Only an agent starts this, in a container (adapters/self-test/test-container.ts).
    await (await import("./adapters/self-test/probe.js")).runProbe(String(option));
  } else if (command === "sign-renewal") {
    // Only an agent starts this (adapters/tls/signer.ts).
    const { json } = await import("node:stream/consumers");
    const { renewNodeCertificate } = await import("./lib/x509/index.js");
    process.stdout.write(await renewNodeCertificate((await json(process.stdin)) as RenewalOrder));
  } else {
    const { runCommandLine } = await import("./wiring/command-line.js");
    await runCommandLine(argv);
  }
}

main(process.argv).catch((error: unknown) => {
  process.stderr.write(`covey: ${errorMessage(error)}\n`);
  // Not exitCode: an agent that failed half-way has open sockets that would keep it alive.
  process.exit(1);
});
