import type { RuleProblem } from "./rule";

type Names = Readonly<Record<string, string>>;

interface Template {
  readonly memMiB: number;
  readonly memLimitMiB?: number | undefined;
  readonly env: Names;
  readonly nodeEnv?: Names | undefined;
  readonly links?: Names | undefined;
  readonly ports?: readonly unknown[] | undefined;
  readonly container?:
    | {
        readonly network?: string | undefined;
        readonly aliases?: readonly string[] | undefined;
        readonly extraHosts?: readonly { readonly name: string }[] | undefined;
      }
    | undefined;
  readonly provision?:
    | { readonly secrets?: Names | undefined; readonly secretEnv?: readonly string[] | undefined }
    | undefined;
}

/** Contradictions among the fields that services and jobs share. */
export function templateProblems(template: Template): RuleProblem[] {
  return [memoryProblems, linkProblems, networkProblems, secretEnvProblems].flatMap((find) =>
    find(template),
  );
}

function memoryProblems({ memMiB, memLimitMiB = memMiB }: Template): RuleProblem[] {
  if (memLimitMiB >= memMiB) return [];
  const message = `${memLimitMiB} MiB is less than the ${memMiB} MiB that are reserved: raise the limit, or reserve less memory`;
  return [{ path: ["memLimitMiB"], message }];
}

function networkProblems({ container, ports = [], links = {} }: Template): RuleProblem[] {
  if (container?.network !== "none") return [];
  if (container.aliases?.length) {
    const message = "need an address, but the container's network is none: remove one of the two";
    return [{ path: ["container", "aliases"], message }];
  }
  if (ports.length + Object.keys(links).length === 0) return [];
  const message = "is none, so there can be no ports and no links: remove them, or leave it out";
  return [{ path: ["container", "network"], message }];
}

/** Resolvers ignore case, and take the first line of `/etc/hosts` that has a name. */
function linkProblems({ links = {}, container }: Template): RuleProblem[] {
  const holders = new Map([["localhost", "the container itself"]]);
  for (const { name } of container?.extraHosts ?? [])
    holders.set(name.toLowerCase(), "one of the container's extra hosts");
  const claim = (kind: string, name: string, path: RuleProblem["path"]): RuleProblem[] => {
    const holder = holders.get(name.toLowerCase());
    holders.set(name.toLowerCase(), `the ${kind} '${name}'`);
    const message = `'${name}' already names ${holder ?? ""}: choose another name for the ${kind}`;
    return holder === undefined ? [] : [{ path, message }];
  };
  const aliases = container?.aliases ?? [];
  return [
    ...aliases.flatMap((name, index) => claim("alias", name, ["container", "aliases", index])),
    ...Object.keys(links).flatMap((name) => claim("link", name, ["links", name])),
  ];
}

function secretEnvProblems({ env, nodeEnv = {}, provision = {} }: Template): RuleProblem[] {
  const { secrets = {}, secretEnv = [] } = provision;
  const problemOf = (name: string): string | undefined => {
    if (!Object.hasOwn(secrets, name))
      return `'${name}' is none of the secrets: add a secret of that name`;
    if (secrets[name]?.includes("\0"))
      return `the secret '${name}' has a NUL, which ends a variable's value: read it from its file, or encode it`;
    if (Object.hasOwn(env, name) || Object.hasOwn(nodeEnv, name))
      return `'${name}' is an ordinary variable too: leave out one of the two`;
    return undefined;
  };
  return secretEnv.flatMap((name, index) => {
    const message = problemOf(name);
    return message === undefined ? [] : [{ path: ["provision", "secretEnv", index], message }];
  });
}
