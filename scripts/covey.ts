/** How tests and scripts talk to a cluster: by the command `covey`, or by the API. */
import { httpsExchange } from "../agent/src/client/index";
import type { AuditEntry } from "../agent/src/contract/audit";
import { ApiClient, type Principal } from "../agent/src/contract/index";
import type { Backup } from "../agent/src/contract/text/backup-list";
import type { CheckResult } from "../agent/src/model/node/self-test";
import { attempt, CommandFailed, type CommandOptions, type CommandResult } from "./command";
import { projectEnvironment } from "./project-environment";

/** These commands print the answer of the API's call of the same name. */
type Listing =
  | "backups"
  | "domains"
  | "images"
  | "jobs"
  | "nodes"
  | "principals"
  | "problems"
  | "roles"
  | "runs"
  | "services"
  | "status"
  | "tasks"
  | "volumes"
  | "voters";
type Views = {
  [Call in Listing | "serviceHistory" | "volume"]: Awaited<ReturnType<ApiClient[Call]>>;
};

/** Each command prints this answer with `--json`. */
interface Answers extends Pick<Views, Listing> {
  audit: AuditEntry[];
  doctor: CheckResult[];
  history: Views["serviceHistory"];
  "principals set": { principal: Principal; token?: string };
  "volumes backups": Backup[];
  "volumes refresh": Views["volumes"];
  "volumes why": Views["volume"];
  "what-if": Awaited<ReturnType<ApiClient["whatIf"]>>;
}

interface CoveyOptions extends Pick<
  CommandOptions,
  "cwd" | "deadlineMs" | "input" | "onOutput" | "signal"
> {
  /** Added to the project's environment. */
  readonly env?: NodeJS.ProcessEnv;
  /** Appended to each command. */
  readonly flags?: readonly string[];
  /** Makes the text that a call resolves to. Default: standard output. */
  readonly text?: (result: CommandResult) => string;
  /** Starts another `covey` than this repository's, with its own folder, environment and deadline. */
  readonly launch?: (words: string[]) => Promise<CommandResult>;
}

export interface Covey {
  /** @throws CommandFailed for an exit code other than 0 */
  (...words: string[]): Promise<string>;
  /** Never rejects because of the exit code. */
  readonly tries: (...words: string[]) => Promise<CommandResult>;
  /** @throws CommandFailed, except for `doctor`, whose exit code only repeats its answer */
  readonly json: <Command extends keyof Answers>(
    command: Command,
    ...words: string[]
  ) => Promise<Answers[Command]>;
  /** A copy in which these options are replaced; variables are added. */
  readonly with: (options: CoveyOptions) => Covey;
}

/** Pass a function if the options change, or are not known yet: each command calls it. */
export function coveyCli(given: CoveyOptions | (() => CoveyOptions)): Covey {
  const options = typeof given === "function" ? given : () => given;
  const tries = (...words: string[]): Promise<CommandResult> => {
    const { launch, flags = [], env, ...rest } = options();
    const all = [...words, ...flags];
    return (
      launch?.(all) ?? attempt("covey", all, { ...rest, env: { ...projectEnvironment(), ...env } })
    );
  };
  const succeeds = async (...words: string[]): Promise<CommandResult> => {
    const result = await tries(...words);
    if (result.code !== 0) throw new CommandFailed(["covey", ...words].join(" "), result);
    return result;
  };
  const json: Covey["json"] = async (command, ...words) => {
    const ask = command === "doctor" ? tries : succeeds;
    const { stdout } = await ask(...command.split(" "), ...words, "--json");
    // The audit log is printed as one entry a line.
    const whole = command === "audit" ? `[${stdout.split("\n").filter(Boolean).join()}]` : stdout;
    return JSON.parse(whole) as Answers[typeof command];
  };
  const text = async (...words: string[]): Promise<string> => {
    const result = await succeeds(...words);
    return options().text?.(result) ?? result.stdout;
  };
  return Object.assign(text, {
    tries,
    json,
    with: (more: CoveyOptions) =>
      coveyCli(() => {
        const base = options();
        return { ...base, ...more, env: { ...base.env, ...more.env } };
      }),
  });
}

interface ApiAccess {
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly ca: string;
  /** For one request to one agent. */
  readonly timeoutMs: number;
}

/** The caller closes it. */
export function coveyApi({ ca, ...access }: ApiAccess): ApiClient {
  return new ApiClient({ ...access, exchange: httpsExchange(ca) });
}

/** Reads a path that the API's client does not have, such as `/metrics`, or a stream until a match. */
export async function coveyText(
  { ca, token }: Pick<ApiAccess, "ca" | "token">,
  url: string,
  timeoutMs: number,
  until?: RegExp,
): Promise<string> {
  const exchange = httpsExchange(ca);
  try {
    const { status, body } = await exchange.send({
      method: "GET",
      url: new URL(url),
      headers: { authorization: `Bearer ${token}` },
      body: undefined,
      signal: AbortSignal.timeout(timeoutMs),
    });
    const pieces: Uint8Array[] = [];
    for await (const piece of body) {
      pieces.push(piece);
      if (until?.test(Buffer.concat(pieces.slice(-2)).toString())) break;
    }
    if (status !== 200) throw new Error(`${url} answers ${status}`);
    return Buffer.concat(pieces).toString();
  } finally {
    exchange.close();
  }
}
