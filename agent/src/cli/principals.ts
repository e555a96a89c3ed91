import { createHash, randomBytes, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import type { Command } from "commander";
import { InvalidArgumentError, Option } from "commander";
import { publicHosts } from "../client/ssh/hosts";
import { errorMessage } from "../model/error-message";
import type { Limits } from "../model/principal";
import type { ApiClient, CallOptions, Principal, PrincipalInput, Right } from "../contract/index";
import { rights } from "../contract/index";
import { encodePrincipalKey, tokenWithDigestKey } from "../contract/principal-key";
import { reachOf } from "./connection";
import { amounts } from "./flag-values";
import { aboveZero, amountsOf } from "./frameworks";
import { leftBy, showLeft } from "./left-by";
import type { Question } from "./question";
import { cell, table } from "./table";
import type { Terminal } from "./terminal";
import { UsageError } from "./usage-error";

type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;
type Rights = Readonly<Partial<Record<Right, readonly string[]>>>;

interface Said {
  readonly may: Rights;
  readonly certificate: readonly string[];
  readonly scopes?: string[];
  readonly domains?: string[];
  readonly quota?: Limits["quota"];
  readonly rate?: number;
  readonly queue: number;
  readonly commandImage?: string;
}

/** A principal and the token that was made for it. The token is shown once and stored nowhere. */
interface Made {
  readonly principal: Principal;
  readonly token: string | undefined;
}

/** `covey principals`. Only digests of tokens and certificates leave this machine. */
export function registerPrincipals(
  principals: Command,
  inquire: Inquire,
  terminal: Terminal,
): void {
  inquire(principals, () => ({
    ask: (client, call) => client.principals(call),
    show: showPrincipals,
  }));
  addSet(principals.command("set <name>"), inquire);
  addKey(principals.command("key <name>"), inquire, terminal);
  inquire(
    principals
      .command("token <name>")
      .description("make a new token for a principal; its earlier tokens stop working"),
    ([name = ""]) => ({
      ask: (client, call) => giveToken(client, call, name, newToken()),
      show: showMade,
    }),
  );
  inquire(
    principals
      .command("remove <name>")
      .description("remove a principal, and list what it has made or changed"),
    ([name = ""]) => ({
      ask: async (client, call) => {
        await client.deletePrincipal(name, call);
        return { name, ...(await leftBy(client, name, call)) };
      },
      show: (left) => `${name} is removed and can no longer connect\n${showLeft(name, left)}`,
    }),
  );
}

function addKey(command: Command, inquire: Inquire, terminal: Terminal): void {
  command.description(
    "print a new COVEY_ACCESS_KEY with which a principal deploys; its earlier keys and tokens stop working",
  );
  inquire(command, ([name = ""]) => ({
    ask: async (client, call) => {
      const { endpoints, ca, ssh } = reachOf(command.opts(), terminal);
      const hosts = ssh && { ssh: await publicHosts(ssh, endpoints) };
      const { cluster } = await client.status(call);
      const token = tokenWithDigestKey(newToken(), (await client.digestKey(call)).key);
      const key = encodePrincipalKey({ cluster, endpoints, ca, token, ...hosts });
      await giveToken(client, call, name, token);
      return { name, key };
    },
    show: ({ key }) => `${key}\n`,
  }));
}

async function giveToken(
  client: ApiClient,
  call: CallOptions,
  name: string,
  token: string,
): Promise<Made> {
  const known = (await find(client, call, name)) ?? absent(name);
  const wanted = { ...inputOf(known), tokens: [digestOf(token)] };
  return { principal: await client.putPrincipal(wanted, call), token };
}

function addSet(command: Command, inquire: Inquire): void {
  command
    .description(
      "set all rights of a principal; makes a token if it has neither token nor certificate",
    )
    .addOption(
      new Option(
        "--may <right=role,...>",
        `a right (${rights.join(", ")}) in these roles and the roles below them; / means all roles; repeatable`,
      )
        .argParser(addRight)
        .default({}, "none"),
    )
    .addOption(
      new Option("--certificate <file>", "the principal's client certificate (PEM); repeatable")
        .argParser(more)
        .default([], "none"),
    )
    .option("--scopes <patterns>", "its rights apply only to these scopes, such as 'pr-*'", listed)
    .option(
      "--domains <patterns>",
      "with --scopes: the domains of its services, such as '*.preview.example.org'",
      listed,
    )
    .option(
      "--quota <amounts>",
      "with --scopes: the most that they reserve together, such as cpus=4,memory=8GiB",
      amounts,
    )
    .option("--rate <number>", "the most calls a second to each agent", aboveZero)
    .option("--command-image <image>", "image for commands that its frameworks launch without one")
    .option("--queue <number>", "the most calls above the rate that may wait", Number, 100);
  inquire(command, ([name = ""]) => {
    const { may, certificate, rate, queue, commandImage, ...said } = command.opts<Said>();
    return {
      ask: async (client, call) => {
        const limits = limitsOf(said);
        const given = certificate.map(certificateDigest);
        const known = await find(client, call, name);
        const certificates = given.length > 0 ? given : (known?.certificates ?? []);
        const before = known?.tokens ?? [];
        const token = certificates.length + before.length > 0 ? undefined : newToken();
        const wanted = inputOf({
          name,
          rights: may,
          tokens: token === undefined ? before : [digestOf(token)],
          certificates,
          limits,
          ...(rate === undefined ? {} : { rate: { callsPerSecond: rate, queue } }),
          ...(commandImage === undefined ? {} : { commandImage }),
        });
        return { principal: await client.putPrincipal(wanted, call), token };
      },
      show: showMade,
    };
  });
}

function limitsOf({
  scopes,
  domains,
  quota,
}: Pick<Said, "scopes" | "domains" | "quota">): Limits | undefined {
  if (scopes) return { scopes, domains: domains ?? [], quota: quota ?? {} };
  if (domains ?? quota)
    throw new UsageError(
      "--domains and --quota limit a principal's scopes: add --scopes, such as --scopes 'pr-*'",
    );
  return undefined;
}

function listed(text: string, before: readonly string[] = []): string[] {
  return [...before, ...text.split(",").map((one) => one.trim())];
}

async function find(
  client: ApiClient,
  call: CallOptions,
  name: string,
): Promise<Principal | undefined> {
  return (await client.principals(call)).find((one) => one.name === name);
}

function absent(name: string): never {
  throw new UsageError(
    `there is no principal '${name}': create it with 'covey principals set ${name}'`,
  );
}

/** The same with writable lists, as the schema's input type has them. */
function inputOf({
  rights: given,
  tokens,
  certificates,
  limits,
  ...rest
}: Principal): PrincipalInput {
  const roles = Object.entries(given).map(([right, where]) => [right, [...where]]);
  return {
    ...rest,
    rights: Object.fromEntries(roles) as PrincipalInput["rights"],
    tokens: [...tokens],
    certificates: [...certificates],
    ...(limits && {
      limits: { ...limits, scopes: [...limits.scopes], domains: [...limits.domains] },
    }),
  };
}

function newToken(): string {
  return randomBytes(32).toString("base64url");
}

function digestOf(secret: string | Buffer): string {
  return createHash("sha256").update(secret).digest("hex");
}

function certificateDigest(file: string): string {
  try {
    return digestOf(new X509Certificate(readFileSync(file)).raw);
  } catch (error) {
    const why = errorMessage(error);
    throw new UsageError(`--certificate ${file} cannot be read as a certificate: ${why}`);
  }
}

function showMade({ principal, token }: Made): string {
  const shown = showPrincipals([principal]);
  if (token === undefined) return shown;
  return `${shown}\nThe token, which is shown only now:\n${token}\n`;
}

function showPrincipals(principals: readonly Principal[]): string {
  return table(
    ["PRINCIPAL", "MAY", "LIMITS", "TOKENS", "CERTIFICATES", "RATE", "COMMANDS IN"],
    principals.map(
      ({ name, rights: given, limits, tokens, certificates, rate, commandImage = "-" }) => [
        name,
        cell(
          Object.entries(given)
            .map(([right, roles]) => `${right}=${roles.join(",")}`)
            .join(" "),
        ),
        cell(
          limits
            ? [...limits.scopes, ...limits.domains, amountsOf(limits.quota)].join(" ").trim()
            : "",
        ),
        String(tokens.length),
        String(certificates.length),
        rate === undefined ? "-" : `${rate.callsPerSecond}/s, ${rate.queue} wait`,
        commandImage,
      ],
    ),
  );
}

function more(file: string, before: readonly string[]): readonly string[] {
  return [...before, file];
}

function addRight(text: string, before: Rights): Rights {
  const [name = "", roles = ""] = text.split("=", 2);
  const right = rights.find((one) => one === name);
  if (right === undefined || roles === "")
    throw new InvalidArgumentError(
      `It must be one of ${rights.join(", ")}, and roles, such as register=eng,ads.`,
    );
  return { ...before, [right]: [...(before[right] ?? []), ...roles.split(",")] };
}
