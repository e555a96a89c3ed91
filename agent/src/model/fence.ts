import { choice, list, object, type StoredOf, text, whole } from "./definition/field";

/** How the master has a silent node's server powered off. */
export const fenceFields = {
  cloud: choice({ words: ["aws", "hetzner"], says: "The cloud that has the servers." }),
  afterMs: whole({
    min: 30_000,
    max: 86_400_000,
    default: 300_000,
    says: "How long a node must be silent before its server is powered off.",
  }),
  region: text({
    optional: true,
    pattern: { regex: /^[a-z]+(-[a-z]+)+-\d+$/, rule: "a region, such as eu-central-1" },
    says: "For `aws`: the servers' region.",
  }),
  accessKeyId: text({
    optional: true,
    pattern: { regex: /^\w{16,128}$/, rule: "the id of an access key, such as AKIA..." },
    says: "For `aws`: the id of the access key.",
  }),
  secret: text({
    sensitive: true,
    // A token that is read from a file ends with a line break.
    pattern: { regex: /^\s*[!-~]{1,1024}\s*$/, rule: "1 to 1024 ASCII characters without spaces" },
    says: "The secret access key of AWS, or Hetzner's API token with the permission to write.",
  }),
  endpoint: text({
    optional: true,
    pattern: {
      regex: /^https?:\/\/[A-Za-z0-9.-]{1,253}(:[1-9]\d{0,3}|:[1-5]\d{4})?\/?$/,
      rule: "a URL without a path, such as https://ec2.eu-central-1.api.aws",
    },
    says: "Another address of the cloud's API, such as a private endpoint. Default: the public one.",
  }),
  servers: list({
    min: 1,
    max: 1000,
    says: "The nodes that the fence may power off. Other nodes wait for `covey forget`.",
    of: object({
      fields: {
        node: text({ min: 1, max: 63, says: "The node's name." }),
        id: text({
          pattern: { regex: /^[\w-]{1,64}$/, rule: "a server's id, such as i-0abc123 or 4711" },
          says: "The id of its server in the cloud.",
        }),
      },
    }),
  }),
} as const;

export type FenceSettings = StoredOf<typeof fenceFields>;
export type FencedServer = FenceSettings["servers"][number];

/** The rule between the fields that these settings break. */
export function fenceProblem(settings: {
  readonly cloud: string;
  readonly region?: string | null | undefined;
  readonly accessKeyId?: string | null | undefined;
  readonly servers: readonly FencedServer[];
}): string | undefined {
  const { cloud, servers } = settings;
  const missing = (["region", "accessKeyId"] as const).find((name) => !settings[name]);
  if (cloud === "aws" && missing) return `the cloud 'aws' needs '${missing}': add it`;
  const again = servers.find(
    (one, index) => servers.findIndex(({ node, id }) => node === one.node || id === one.id) < index,
  );
  return again && `node '${again.node}' or server ${again.id} is listed twice: list each once`;
}
