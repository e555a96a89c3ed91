import { join, resolve } from "node:path";
import { UsageError } from "../usage-error";

/** The servers that the program rents. */
export interface CloudWish {
  readonly kind: "aws" | "hetzner";
  readonly region: string;
  readonly type: string;
  /** The user's public key. */
  readonly sshKey: string;
}

export interface CloudOptions {
  readonly cloud?: CloudWish["kind"];
  readonly region?: string;
  readonly type?: string;
  readonly sshKey?: string;
}

interface Place {
  readonly folder: string;
  readonly home: string | undefined;
  /** undefined: there is no such file. */
  readonly read: (path: string) => string | undefined;
}

const clouds = {
  aws: {
    title: "AWS",
    place: "region",
    example: "--region eu-central-1 --type t3.medium",
    access: "credentials for AWS, for example by AWS_PROFILE",
  },
  hetzner: {
    title: "Hetzner",
    place: "location",
    example: "--region fsn1 --type cx23",
    access: "the project's token in HCLOUD_TOKEN",
  },
} as const;

const usualKeys = ["id_ed25519.pub", "id_ecdsa.pub", "id_rsa.pub"];

/** undefined: the user rents no servers. Throws UsageError. */
export function cloudOf(
  { cloud: kind, region, type, sshKey }: CloudOptions,
  hosts: readonly string[],
  place: Place,
): CloudWish | undefined {
  if (kind === undefined) {
    if ((region ?? type ?? sshKey) === undefined) return undefined;
    throw new UsageError("--region, --type and --ssh-key need --cloud aws or --cloud hetzner");
  }
  if (hosts.length > 0)
    throw new UsageError(
      `--cloud rents new servers, and '${hosts.join(" ")}' names existing ones: leave out one of the two`,
    );
  const isName = (text: string | undefined): text is string => /^[a-z][\w.-]*$/.test(text ?? "");
  if (!isName(region) || !isName(type))
    throw new UsageError(
      `--cloud ${kind} needs the names of a ${clouds[kind].place} and of a type of server that is on sale there, as in: covey init --cloud ${kind} ${clouds[kind].example}`,
    );
  return { kind, region, type, sshKey: keyIn(sshKey, place) };
}

/** Leaves out the key's comment, which may have any characters. */
function keyIn(file: string | undefined, { folder, home = "", read }: Place): string {
  const paths =
    file === undefined
      ? usualKeys.map((name) => join(home, ".ssh", name))
      : [resolve(folder, file)];
  const path = paths.find((one) => read(one) !== undefined);
  if (path === undefined)
    throw new UsageError(
      `the servers need your public SSH key, and there is no ${paths.join(" or ")}. Make one with 'ssh-keygen -t ed25519', or name its file by --ssh-key`,
    );
  const [key] = /^(?:ssh|ecdsa)-[\w-]+ AAAA[\w+/=]+/.exec(read(path) ?? "") ?? [];
  if (key !== undefined) return key;
  throw new UsageError(
    `${path} holds no public key of the types Ed25519, ECDSA or RSA: give --ssh-key a file that ends with .pub`,
  );
}

/** The part of the program that rents three servers. */
export function serversOf({ kind, region, type, sshKey }: CloudWish): string {
  return `// A server keeps the type, image and keys with which it was made. To replace one, give it a new number.
const cloud = Cloud.${kind}({
  ${clouds[kind].place}: "${region}",
  type: "${type}",
  sshKeys: ["${sshKey}"],
});
cluster.addServers("node", cloud, { numbers: [1, 2, 3] });
`;
}

export function titleOf({ kind }: CloudWish): string {
  return clouds[kind].title;
}

export function notesOn({ kind }: CloudWish): string[] {
  return [
    `the deploy rents servers, which cost money until you destroy them. It needs ${clouds[kind].access}`,
    "only Terraform's state knows these servers: keep it in a remote backend, or keep a copy",
  ];
}
