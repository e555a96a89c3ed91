import {
  snakeCase,
  domainProblems,
  siteFields,
  everywhereProblems,
  provisionLimits,
  scaleProblems,
} from "@covey/agent/contract";
import { custom, isUnknown } from "../../plugin";
import type { Problem, Validator } from "../../plugin";
import { allKnown } from "../known";

/** Any value may be unknown, and so may an object in a list. */
type Fields = Readonly<Record<string, unknown>>;

const valueRule =
  "Must be a regular expression with LIKE and UNLIKE, a whole number above zero with MAX_PER and GROUP_BY";

/**
 * Checks that a constraint's value fits its operator. Otherwise no instance would ever be placed.
 */
export const constraintValues: Validator<readonly Fields[]> = custom(
  "`value` is a regular expression with LIKE and UNLIKE, a whole number above zero with MAX_PER and GROUP_BY",
  (constraints) =>
    constraints.flatMap((one, index): Problem[] => {
      const problem = isUnknown(one) ? undefined : valueProblem(one);
      return problem === undefined ? [] : [{ problem, rule: valueRule, path: [index, "value"] }];
    }),
);

export const distinctNames: Validator<readonly { readonly name: unknown }[]> = custom(
  "distinct in their names",
  (ports) => {
    const names = ports.map((port) => port.name).filter((name) => typeof name === "string");
    const twice = names.find((name, index) => names.indexOf(name) !== index);
    return twice === undefined ? undefined : `two ports are named '${twice}'`;
  },
);

const { secretsAndFilesBytes } = provisionLimits;

/** All secrets and files must fit into one request. */
export const secretsAndFilesFit: Validator<Fields> = custom(
  `\`secrets\` and \`files\` have at most ${secretsAndFilesBytes} bytes together`,
  ({ secrets, files }) => {
    if (!secrets && !files) return undefined;
    const listed: readonly Fields[] = Array.isArray(files) ? files : [];
    const sum = [
      ...Object.values(isUnknown(secrets) ? {} : (secrets ?? {})).map((one) => knownBytes(one)),
      ...listed.map(({ text, base64 }) => knownBytes(text, base64 ? "base64" : "utf8")),
    ].reduce((all, bytes) => all + bytes, 0);
    if (sum <= secretsAndFilesBytes) return undefined;
    return [
      {
        path: [listed.length > 0 ? "files" : "secrets"],
        rule: `Secrets and files must be at most ${secretsAndFilesBytes} bytes together`,
        problem: `they have ${sum} bytes together: put what is larger into the image, an artifact or a volume`,
      },
    ];
  },
);

function knownBytes(text: unknown, encoding?: BufferEncoding): number {
  return typeof text === "string" ? Buffer.byteLength(text, encoding) : 0;
}

function valueProblem({ operator, value }: Fields): string | undefined {
  const isRight = rules[String(operator)];
  if (!isRight || isUnknown(value) || (operator === "GROUP_BY" && value === null)) return undefined;
  return typeof value === "string" && isRight(value)
    ? undefined
    : `with ${String(operator)} it is ${JSON.stringify(value)}`;
}

const rules: Readonly<Record<string, (text: string) => boolean>> = {
  LIKE: isPattern,
  UNLIKE: isPattern,
  MAX_PER: isCount,
  GROUP_BY: isCount,
};

function isCount(text: string): boolean {
  return /^[1-9][0-9]{0,5}$/.test(text);
}

/**
 * Reads the pattern as the services framework does (agent/src/frameworks/kit/constraints.ts).
 */
function isPattern(text: string): boolean {
  try {
    return new RegExp(`^(?:${text})$`) instanceof RegExp;
  } catch {
    return false;
  }
}

/** The cluster would refuse such a port, too, but only during the apply. */
export const asksItsOwnPorts: Validator<Fields> = custom(
  "`health` and `readiness` ask TCP ports of the service's own",
  (service) => {
    const { ports } = service;
    const all = ports === null ? [] : ports;
    if (!Array.isArray(all) || all.some((one: Fields) => isUnknown(one) || isUnknown(one["name"])))
      return undefined;
    return ["health", "readiness"].flatMap((name): Problem[] => {
      const port = (service[name] as Fields | null)?.["port"];
      const problem = typeof port === "string" ? portProblem(port, all as Fields[]) : undefined;
      return problem === undefined
        ? []
        : [{ problem, rule: "Must be one of the service's TCP ports", path: [name, "port"] }];
    });
  },
);

/** The cluster would refuse such domains, too, but only during the apply. */
export const domainsHavePort: Validator<Fields> = custom(
  "`domains` need a first port for TCP, and no `certificate`",
  ({ certificate, ports, shared_ports: sharedPorts, ...service }) => {
    const site = Object.keys(siteFields).map(
      (name) => [name, service[snakeCase(name)] ?? null] as const,
    );
    const given = { ...Object.fromEntries(site), certificate, ports, sharedPorts };
    if (!allKnown(given)) return undefined;
    const known = withoutNulls(given) as Parameters<typeof domainProblems>[0];
    const protocols = ((ports ?? []) as Fields[]).map(({ protocol }) => ({
      protocol: protocol === "udp" ? "udp" : "tcp",
    }));
    return domainProblems({ ...known, ports: protocols }).map(({ path, message }) => ({
      path: [snakeCase(String(path[0]))],
      rule: "Must be servable by a load balancer",
      problem: message,
    }));
  },
);

function withoutNulls(given: object): unknown {
  return JSON.parse(JSON.stringify(given), (_, value: unknown) => value ?? undefined);
}

export const everywhereAlone: Validator<Fields> = custom(
  "`everywhere` is not combined with `instances`, `exclusive` or constraints that compare nodes",
  contradictingEverywhere,
);

/** The default of `instances` is not set yet, so any number was written by the user. */
export function contradictingEverywhere({
  everywhere,
  instances,
  exclusive,
  constraints,
}: Fields): Problem[] {
  if (everywhere !== true) return [];
  const known = Array.isArray(constraints) ? constraints : [];
  const problems = everywhereProblems({
    everywhere,
    instances: typeof instances === "number" ? instances : undefined,
    exclusive: exclusive === true,
    constraints: known.map((one: Fields) => ({
      operator: isUnknown(one) ? "" : String(one["operator"]),
      value: isUnknown(one) || one["value"] === null ? undefined : one["value"],
    })),
  });
  return problems.map(({ path, message }) => ({
    problem: message,
    rule: "Must not contradict `everywhere`",
    path,
  }));
}

/** The default of `instances` is not set yet, so any number was written by the user. */
export const scaleAlone: Validator<Fields> = custom(
  "`scale` is not combined with `instances`, `everywhere`, `exclusive` or `volumes`, and `yields` needs it",
  ({ name, scale, yields, instances, everywhere, exclusive, volumes }) => {
    if (!scale && !yields) return undefined;
    const given = { name, scale, yields, instances, everywhere, exclusive };
    if (!allKnown(given)) return undefined;
    const known = withoutNulls(given) as Parameters<typeof scaleProblems>[0];
    return scaleProblems({ ...known, volumes: Array.isArray(volumes) ? volumes : [] }).map(
      ({ path, message }) => ({
        path,
        rule: "Must not contradict `scale`",
        problem: message,
      }),
    );
  },
);

function portProblem(port: string, ports: readonly Fields[]): string | undefined {
  const asked = ports.find(({ name }) => name === port);
  if (asked === undefined) {
    const names = ports.map(({ name }) => String(name)).join(", ");
    return `'${port}' is no port of this service; it has ${names === "" ? "none" : names}`;
  }
  return asked["protocol"] === "udp"
    ? `'${port}' is a UDP port: name a TCP port, or ask by command`
    : undefined;
}
