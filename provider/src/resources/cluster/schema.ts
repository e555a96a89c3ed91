import {
  attributes,
  custom,
  eachElement,
  isUnknown,
  lengthBetween,
  oneOf,
  requiredTogether,
  requiresReplace,
  stringMatches,
  types,
  useStateForUnknown,
} from "../../plugin";
import type { Model, PlanModel, Validator } from "../../plugin";
import { assertKeyPair, fingerprint, reasonOf } from "../../connection";
import { meshPresets } from "../keys/join-key";
import { dnsLabel, hostAddress, ipv4, isDnsLabel, pem, whole } from "../validators";

const { list, map, number, single, string } = attributes;

const voterCounts = [1, 3, 5, 7];

function voterCount(): Validator<Readonly<Record<string, string>>> {
  return custom("1, 3, 5 or 7 voters", (voters) => {
    const count = Object.keys(voters).length;
    if (voterCounts.includes(count)) return undefined;
    const next = voterCounts.find((one) => one > count);
    const wayOut =
      count === 0 || count > 7
        ? `name ${count === 0 ? "at least one" : "at most seven; further nodes need no vote"}`
        : `${count} voters tolerate no more failures than ${count - 1}: name ${count - 1} or ${next ?? 7}`;
    return `${count} voters: there must be 1, 3, 5 or 7; ${wayOut}`;
  });
}

function distinctAddresses(): Validator<Readonly<Record<string, string>>> {
  return custom("distinct in their addresses", (voters) => {
    const seen = new Map<string, string>();
    for (const [name, address] of Object.entries(voters)) {
      if (isUnknown(address)) continue;
      const other = seen.get(address);
      if (other !== undefined)
        return `voters '${other}' and '${name}' have the same address ${address}; give each its own`;
      seen.set(address, name);
    }
    return undefined;
  });
}

function voterNames(): Validator<Readonly<Record<string, string>>> {
  return custom("named by DNS labels", (voters) => {
    const bad = Object.keys(voters).find((name) => !isDnsLabel(name));
    return bad === undefined
      ? undefined
      : `'${bad}' is not a DNS label: 1 to 63 of a-z, 0-9 and '-', starting with a letter, not ending with '-'`;
  });
}

type Fields = Readonly<Record<string, unknown>>;

function consulRules(): Validator<Fields> {
  return custom("given an address if external, and no settings if managed", (consul) => {
    const { mode, address, ...extras } = consul;
    if (isUnknown(mode)) return undefined;
    if (mode === "external")
      return address === null
        ? 'mode "external" needs the address of the Consul agent, such as "http://127.0.0.1:8500"'
        : undefined;
    const given = Object.entries({ address, ...extras }).find(([, value]) => value !== null);
    return given === undefined
      ? undefined
      : `'${given[0]}' only applies to an external Consul; set mode = "external", or remove it`;
  });
}

function consulTls(): Validator<Fields> {
  return custom(
    "reached by https if it has certificates, with the key of the certificate",
    (consul) => {
      const { address, ca, cert, key } = consul;
      const isGiven = [ca, cert, key].some((value) => typeof value === "string");
      if (isGiven && typeof address === "string" && !address.startsWith("https:"))
        return `'ca', 'cert' and 'key' need https, but the address is ${address}: use Consul's https port, or remove them`;
      try {
        if (typeof ca === "string") fingerprint(ca);
        if (typeof cert === "string" && typeof key === "string")
          assertKeyPair({ certificate: cert, privateKey: key });
      } catch (error) {
        return `'ca', or 'cert' with 'key', cannot be used: ${reasonOf(error)}`;
      }
      return undefined;
    },
  );
}

/** Default of `consul`. */
export const managedConsul = {
  mode: "managed",
  address: null,
  token: null,
  dns: null,
  ca: null,
  cert: null,
  key: null,
} as const;

const seed = { computed: true, sensitive: true, planModifiers: [useStateForUnknown()] } as const;
const secret = {
  ...seed,
  planModifiers: [
    { ...useStateForUnknown(), description: "a higher `secrets_version` replaces it" },
  ],
} as const;

export const clusterSchema = {
  description:
    "A Covey cluster: its name, its voters and its secrets. It runs nothing itself; `covey_node` does. Import it with the path of a file that contains a join key.",
  attributes: {
    id: string({ computed: true, description: "The cluster's name." }),
    name: string({
      required: true,
      validators: [dnsLabel()],
      planModifiers: [requiresReplace()],
      description: "The cluster's name, part of every node's and service's `id`.",
    }),
    datacenter: string({
      optional: true,
      default: "dc1",
      validators: [dnsLabel()],
      planModifiers: [requiresReplace()],
      description: "Consul's datacenter.",
    }),
    voters: map(types.string, {
      required: true,
      validators: [voterCount(), voterNames(), eachElement(hostAddress()), distinctAddresses()],
      description:
        "The nodes that elect the master, as a map of names to IPv4 addresses or DNS names: 1, 3, 5 or 7 of them. Each has a `covey_node` of the same name. Voters change in place, one at a time, if a majority of them stays; otherwise the plan is refused.",
    }),
    consul: single(
      {
        mode: string({
          optional: true,
          default: "managed",
          validators: [oneOf("managed", "external")],
          description:
            '`"managed"`: the agents run Consul themselves, with a server on each voter. `"external"`: the cluster uses an existing Consul.',
        }),
        address: string({
          optional: true,
          validators: [
            stringMatches(/^https?:\/\/[^/\s]+$/, "a URL such as http://127.0.0.1:8500"),
          ],
          description: "External: URL of the Consul agent, as each node reaches it.",
        }),
        token: string({
          optional: true,
          sensitive: true,
          description: "External: ACL token for Consul.",
        }),
        dns: string({
          optional: true,
          validators: [ipv4()],
          description:
            "External: address of Consul's DNS on port 53. Containers use it as their resolver.",
        }),
        ca: string({
          optional: true,
          validators: [pem("certificate")],
          description:
            "External, over https: the authority that signed Consul's certificate, PEM. Default: the system's authorities.",
        }),
        cert: string({
          optional: true,
          validators: [pem("certificate")],
          description: "External, over https: client certificate for Consul, PEM.",
        }),
        key: string({
          optional: true,
          sensitive: true,
          validators: [pem("private key")],
          description: "External: the private key of `cert`, PEM.",
        }),
      },
      {
        optional: true,
        default: managedConsul,
        validators: [consulRules(), requiredTogether("cert", "key"), consulTls()],
        description: "The Consul that keeps the service catalogue and the desired state.",
      },
    ),
    mesh: string({
      optional: true,
      validators: [oneOf(...meshPresets)],
      description:
        'The distance between the nodes: `"local"` (one machine, or a site with few nodes), `"lan"` (one site), `"wan"` (several sites). With more distance, the cluster waits longer before it declares a silent node dead. Default: `"lan"` for a node with `ssh`, else `"local"`. Set it if the cluster has both kinds.',
    }),
    command_image: string({
      optional: true,
      validators: [lengthBetween(1, 512)],
      description:
        "Image with `/bin/sh` for commands that frameworks launch without an image, as those for Mesos do. The `command_image` of a `covey_framework` takes precedence. Without either, such commands are refused.",
    }),
    secrets_version: number({
      optional: true,
      default: 1,
      validators: whole(1, Number.MAX_SAFE_INTEGER),
      description:
        "A higher number replaces the token, the authority and the keys of the mesh and of a managed Consul. Agents restart, and tasks keep running. A lower number is refused.",
    }),
    endpoints: list(types.string, {
      computed: true,
      description: "API of each voter. Any of them answers for the cluster.",
    }),
    ca_certificate: string({ ...secret, description: "The cluster's certificate authority, PEM." }),
    ca_private_key: string({
      ...secret,
      description: "The authority's private key, PEM. It signs the nodes' certificates.",
    }),
    gossip_key: string({
      ...secret,
      description:
        "Encrypts the mesh: 32 bytes in base64. `covey keys rotate` replaces the key of a running cluster; nodes that join later get the new one from the cluster.",
    }),
    token: string({
      ...secret,
      description: "Bearer token of the API, and management token of a managed Consul.",
    }),
    seed: string({
      ...seed,
      description:
        "The cluster's first token, which stays when `secrets_version` rises. Derive keys that must never change from it, not from `token`.",
    }),
    password_seed: string({
      ...secret,
      description: "Derive passwords from it, so that a rotation changes them too.",
    }),
    access_key: string({
      computed: true,
      sensitive: true,
      description: "Value for `cluster` of `covey_service`: endpoints, authority and token.",
    }),
    join_key: string({
      computed: true,
      sensitive: true,
      description:
        "Value for `cluster` of `covey_node`: everything a node needs to join, including the authority's private key.",
    }),
  },
} as const;

export type ClusterModel = Model<typeof clusterSchema>;
export type ClusterPlan = PlanModel<typeof clusterSchema>;
