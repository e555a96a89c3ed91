import { InvalidArgumentError, type Command } from "commander";
import { ConsoleTunnel, fingerprintOf, type TrustedAgent } from "../client/console-tunnel";
import type { Reach } from "../client/exec-connection";
import { consolePaths } from "../contract/console";
import { errorMessage, explainFault, UnreachableError } from "../contract/index";
import type { ApiClient, FailedAttempt } from "../contract/index";
import { addConnectionOptions, clientOf, reachOf } from "./connection";
import type { ConnectionOptions } from "./connection";
import { openInBrowser } from "./open-in-browser";
import { UsageError } from "./usage-error";
import type { World } from "./world";

interface ConsoleOptions extends ConnectionOptions {
  readonly open: boolean;
  /** true: on any free port. */
  readonly tunnel?: number | true;
}

export function registerConsole(command: Command, world: World): void {
  addConnectionOptions(command)
    .option("--no-open", "only print the link")
    .option(
      "--tunnel [port]",
      "serve it at http://127.0.0.1 until Ctrl-C, without a warning about the certificate; the default through SSH",
      port,
    )
    .action(async (options: ConsoleOptions) => {
      try {
        await openConsole(options, world);
      } catch (error) {
        world.fail(error, world.terminal);
      }
    });
}

async function openConsole(options: ConsoleOptions, { terminal, screen }: World): Promise<void> {
  const reach = reachOf(options, terminal);
  const agent = { ...reach, endpoint: await chooseEndpoint(reach) };
  const { ticket, validForMs } = await askAt(reach, agent.endpoint, (client) =>
    client.consoleTicket(),
  );
  const show = (origin: string, remark: string): void => {
    // After `#`, the ticket is in no request and in no log.
    const link = `${origin}${consolePaths.page}#ticket=${ticket}`;
    terminal.out(`${link}\n`);
    terminal.error(
      `\nThe link signs you in once, within ${validForMs / 60_000} minutes.\n${remark}\n`,
    );
    if (options.open) openInBrowser(link, terminal);
  };
  // A browser cannot reach an agent that this command has reached through SSH.
  if (options.tunnel === undefined && reach.route?.through === undefined) {
    show(new URL(agent.endpoint).origin, await certificateRemark(agent));
    return;
  }
  let hasTold = false;
  // A session is valid only at the agent that began it, so the tunnel cannot change to another.
  const tunnel = new ConsoleTunnel(agent, (error) => {
    if (!hasTold)
      terminal.error(
        `covey: ${agent.endpoint} does not answer (${explainFault(error)}). To sign in at another agent, press Ctrl-C and run 'covey console' again\n`,
      );
    hasTold = true;
  });
  const origin = await listen(tunnel, typeof options.tunnel === "number" ? options.tunnel : 0);
  const interrupted = new Promise<void>((resolve) => screen.onInterrupt(resolve));
  show(origin, `It leads to ${agent.endpoint} until you press Ctrl-C.`);
  await interrupted;
  await tunnel.close();
}

/** Prefers an agent that is not the master: its page stays up when the master fails. */
async function chooseEndpoint(reach: Reach): Promise<string> {
  const failed: FailedAttempt[] = [];
  let ofMaster: string | undefined;
  for (const endpoint of reach.endpoints)
    try {
      const { node, master } = await askAt(reach, endpoint, (client) => client.status());
      if (master?.name !== node) return endpoint;
      ofMaster = endpoint;
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      failed.push(...error.attempts);
    }
  if (ofMaster === undefined) throw new UnreachableError(failed);
  return ofMaster;
}

async function askAt<T>(
  reach: Reach,
  endpoint: string,
  ask: (client: ApiClient) => Promise<T>,
): Promise<T> {
  const client = clientOf({ ...reach, endpoints: [endpoint] });
  try {
    return await ask(client);
  } finally {
    client.close();
  }
}

async function certificateRemark(agent: TrustedAgent): Promise<string> {
  const fingerprint = await fingerprintOf(agent).catch((error: unknown) => {
    throw new UnreachableError([{ endpoint: agent.endpoint, reason: explainFault(error) }]);
  });
  return [
    "Your browser does not know the cluster's authority and will warn you. Go on if it shows this SHA-256 fingerprint:",
    `  ${fingerprint}`,
    "With 'covey console --tunnel' there is no warning, because covey checks the certificate.",
  ].join("\n");
}

async function listen(tunnel: ConsoleTunnel, port: number): Promise<string> {
  try {
    return await tunnel.listen(port);
  } catch (cause) {
    throw new UsageError(
      `the tunnel cannot listen on port ${port} (${errorMessage(cause)}): name another, or none for any free port`,
      { cause },
    );
  }
}

/** A commander argument parser for a port. */
function port(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError("It must be a port, such as 8440.");
}
