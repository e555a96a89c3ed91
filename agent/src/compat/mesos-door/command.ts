import { isIPv4 } from "node:net";
import { InvalidArgumentError, Option, type Command } from "commander";
import { errorMessage } from "../../model/error-message";
import { MesosDoor, type DoorOptions } from "./mesos-door";
import {
  addConnectionOptions,
  placeOf,
  readPiece,
  lastingReach,
  type ConnectionOptions,
} from "../../cli/connection";
import type { Terminal } from "../../cli/terminal";
import { UsageError } from "../../cli/usage-error";
import type { World } from "../../cli/world";

interface Place {
  readonly address: string;
  readonly port: number;
}

interface MesosDoorOptions extends ConnectionOptions {
  readonly listen: Place;
  readonly whoeverReachesItIsThePrincipal?: boolean;
  readonly certFile?: string;
  readonly keyFile?: string;
}

const usualPlace = "127.0.0.1:5050";

/** Runs until a signal ends it. */
export function registerMesosDoor(
  command: Command,
  { terminal, fail }: Omit<World, "screen">,
): void {
  addConnectionOptions(command)
    .option("--cert-file <file>", "a principal's client certificate (PEM), instead of a token")
    .option("--key-file <file>", "the certificate's private key (PEM)")
    .addOption(
      new Option("--listen <address:port>", "the address for clients; Mesos masters use port 5050")
        .argParser(place)
        .default(place(usualPlace), usualPlace),
    )
    .option(
      "--whoever-reaches-it-is-the-principal",
      "allow an address that other machines can reach, though callers are not checked",
    )
    .action(async (options: MesosDoorOptions) => {
      try {
        await open(options, terminal);
      } catch (error) {
        fail(error, terminal);
      }
    });
}

async function open(options: MesosDoorOptions, terminal: Terminal): Promise<void> {
  const door = makeDoor(doorOptions(options, terminal));
  const { address, port } = options.listen;
  const taken = await door.listen(address, port);
  terminal.out(`Mesos frameworks can use this master: http://${address}:${taken}\n`);
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => void door.close().then(() => terminal.exit(0)));
}

function makeDoor(options: DoorOptions): MesosDoor {
  try {
    return new MesosDoor(options);
  } catch (cause) {
    throw new UsageError(errorMessage(cause), { cause });
  }
}

function doorOptions(options: MesosDoorOptions, terminal: Terminal): DoorOptions {
  const { listen, whoeverReachesItIsThePrincipal: anyName = false } = options;
  if (!anyName && !listen.address.startsWith("127."))
    throw new UsageError(
      `other machines can reach ${listen.address}, and every caller there gets your rights: listen on 127.0.0.1, or confirm with --whoever-reaches-it-is-the-principal`,
    );
  const cert = readPiece(options.certFile, "certificate", terminal.readFile);
  const key = readPiece(options.keyFile, "key", terminal.readFile);
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError(
      "a client certificate needs its key: give both --cert-file and --key-file",
    );
  if (cert === undefined || key === undefined) {
    // The door follows the voters as long as its process runs.
    const { token, ...way } = lastingReach(options, terminal).reach;
    return { ...way, anyName, identity: { token } };
  }
  const { endpoints, ca, route, timeoutMs } = placeOf(options, terminal);
  return { endpoints, ca, route, timeoutMs, anyName, identity: { cert, key } };
}

/** A commander argument parser for an address with a port. */
function place(text: string): Place {
  const [, address = "", digits = ""] = /^(.*):(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits);
  if (isIPv4(address) && port <= 65_535) return { address, port };
  throw new InvalidArgumentError("It must be an IPv4 address and a port, such as 127.0.0.1:5050.");
}
