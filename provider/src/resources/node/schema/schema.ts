import { isIP } from "node:net";
import {
  attributes,
  custom,
  eachElement,
  exactlyOneOf,
  oneOf,
  present,
  requiresReplace,
  sizeBetween,
  stringMatches,
  types,
} from "../../../plugin";
import type { Model, PlanModel } from "../../../plugin";
import { allowedNetwork, containerPatterns, limits, wireguard } from "@covey/agent/contract";
import {
  clusterNetwork,
  isolations,
  networkRange,
  publicAddressesMost,
} from "@covey/agent/contract";
import type { Fields } from "@covey/agent/contract";
import { type NodeName, protections } from "../../../connection";
import { attributesOf } from "../../defined/attributes";
import { nodeTimeouts } from "../../timeouts";
import { absolutePath, dnsLabel, hostAddress, localPath, whole } from "../../validators";
import { dockerAttribute } from "./docker-schema";
import { logsAttribute } from "./logs-schema";
import { portRanges } from "./port-ranges";
import { reservedAttribute, reservesWhatItOffers } from "./reserved-schema";
import { reservesOfferedItems, rulesOfSets } from "./sets-schema";
import { sshAttribute } from "./ssh-schema";

const { bool, list, map, number, single, string } = attributes;
const { gpu } = containerPatterns;

const network = custom<string>(allowedNetwork.rule, (text) =>
  allowedNetwork.test(text) ? undefined : `${JSON.stringify(text)} is not ${allowedNetwork.rule}`,
);

const ofRange = custom<string>(networkRange.rule, (text) =>
  networkRange.test(text) ? undefined : `${JSON.stringify(text)} is not ${networkRange.rule}`,
);

const ipAddress = custom<string>("an IPv4 or IPv6 address", (text) =>
  isIP(text) === 0 || text.includes("%")
    ? `${JSON.stringify(text)} is not an IPv4 or IPv6 address`
    : undefined,
);

const mebibytes = { kind: "whole", optional: true, min: 16, max: 1_000_000_000 } as const;

/** Fields of `resources` that the agent's configuration has, too. */
export const offeredFields = {
  cpus: { kind: "decimal", optional: true, min: 0.1, max: 4096, says: "Processors for tasks." },
  memMiB: { ...mebibytes, attribute: "memory_mib", says: "Memory for tasks, in MiB." },
  diskMiB: { ...mebibytes, says: "Disk space for tasks, in MiB." },
} as const satisfies Fields;

export const nodeSchema = {
  description:
    "A machine of a cluster. Creating it installs and starts the agent, and waits until the cluster has the node. Destroying it drains the node and removes everything that was installed. Import it with its data directory; over SSH with `ssh://USER@HOST:PORT/DATA_DIR`; in a container with `docker://CLUSTER/NODE`, or at another engine with `docker+ssh://USER@HOST:PORT/CLUSTER/NODE` or `docker+tcp://HOST:PORT/CLUSTER/NODE`. COVEY_JOIN_KEY_FILE may name a file with the cluster's join key; without it the next plan sets `cluster` in place.",
  validators: [exactlyOneOf("local", "ssh", "docker")],
  attributes: {
    id: string({ computed: true, description: "`CLUSTER/NAME`." }),
    name: string({
      required: true,
      validators: [dnsLabel()],
      planModifiers: [requiresReplace()],
      description: "Name in the cluster. A voter has the name that the cluster declares.",
    }),
    cluster: string({
      required: true,
      sensitive: true,
      description:
        "The cluster's `join_key`. A node that moves to another cluster is removed and installed again.",
    }),
    address: string({
      optional: true,
      computed: true,
      validators: [hostAddress()],
      description:
        "IPv4 address or DNS name that every node, every container and the machine Terraform runs on can reach. A voter gets it from the cluster. Each client resolves a name by itself, and again after it changes; a container needs an IPv4 address. If the machine does not have the address, the node gets its own Docker network (a /24 with this address as gateway).",
    }),
    public_addresses: list(types.string, {
      optional: true,
      validators: [sizeBetween(0, publicAddressesMost), eachElement(ipAddress)],
      description:
        "IPv4 and IPv6 addresses at which visitors reach the node. A load balancer with `dns` puts them into the records of its domains. Empty: none. Default: for each family, the SSH address if it is public, or else a public address that the machine has.",
    }),
    machine_id: string({
      optional: true,
      description:
        "The `id` of the resource that makes the node's server. A plan does not know it if it replaces that server, and is refused if the cluster would lose its majority or data then. Without it, the plan takes an unknown `ssh.host` for a new server.",
    }),
    data_dir: string({
      optional: true,
      computed: true,
      validators: [absolutePath()],
      description:
        "Directory for the agent, its configuration, log and state. Removed with the node. Default `/var/lib/covey/CLUSTER/NAME`.",
    }),
    resources: single(
      {
        ...attributesOf(offeredFields),
        ports: string({
          optional: true,
          validators: [portRanges()],
          description: 'Host ports for tasks, such as "31000-32000".',
        }),
        gpus: list(types.string, {
          optional: true,
          validators: [
            sizeBetween(0, limits.gpus),
            eachElement(stringMatches(gpu.regex, gpu.rule)),
          ],
          description:
            "GPUs for tasks. Each is used by one task at a time. Nvidia's by index or UUID (`nvidia-smi -L`), others by their device, such as `/dev/dri/renderD128`. Empty: none. Default: all that Nvidia's driver lists.",
        }),
        sets: map(types.list(types.string), {
          optional: true,
          validators: rulesOfSets,
          description:
            'Named items, such as `{ licences = ["a", "b"] }`. Each is used by one task at a time. Tasks of Mesos frameworks ask for items by name; services cannot use them.',
        }),
        reserved: reservedAttribute,
      },
      {
        optional: true,
        validators: [reservesWhatItOffers, reservesOfferedItems],
        description: "What the node offers. Default: what the agent finds on the machine.",
      },
    ),
    attributes: map(types.string, {
      optional: true,
      description: "Labels for constraints, such as rack or zone.",
    }),
    firewall: single(
      {
        allow: list(types.string, {
          optional: true,
          validators: [sizeBetween(0, allowedNetwork.atMost), eachElement(network)],
          description: "Addresses and networks, IPv4 or IPv6, that reach every port as nodes do.",
        }),
        close_anyway: bool({
          optional: true,
          description:
            "Switches the firewall of a living node on, although outside clients may lose ports that they use. It has no effect once the firewall is on.",
        }),
      },
      {
        optional: true,
        computed: true,
        description:
          "Closes the ports of Covey and of its tasks to machines that are no nodes. SSH, the API, load balancers and public ports stay open. It needs `ssh`, root and the program `nft`. Default: on with `ssh`.",
      },
    ),
    encryption: single(
      {
        mtu: number({
          optional: true,
          validators: whole(wireguard.mtu.least, wireguard.mtu.most),
          description: `MTU of the tunnel. Default: that of the node's interface minus 80, at most ${wireguard.mtu.usual}.`,
        }),
      },
      {
        optional: true,
        computed: true,
        description: `Sends the traffic between nodes through WireGuard, on UDP port ${wireguard.port}. It needs one node per machine, and WireGuard's tools, which \`prepare\` installs. Default: on with \`firewall\`.`,
      },
    ),
    network: single(
      {
        range: string({
          optional: true,
          validators: [ofRange],
          description: `The addresses of all tasks. Each node gets a /${clusterNetwork.subnetPrefix} of it. Default: \`${clusterNetwork.defaultRange}\`.`,
        }),
        isolation: string({
          optional: true,
          computed: true,
          validators: [oneOf<string>(...isolations)],
          description:
            '`"scopes"`: a task on the network reaches its own scope, and what it links to. `"enforce"`: it reaches only what it links to. `"report"` only names the connections that these would refuse. `"off"`: it reaches everything. Default: `"scopes"`.',
        }),
      },
      {
        optional: true,
        computed: true,
        description:
          'Gives an address to each task of a service or job with `network = "cluster"`, so that links carry all its ports. Set it alike on all nodes of a cluster. Default: on with `encryption`.',
      },
    ),
    without: list(types.string, {
      optional: true,
      validators: [eachElement(oneOf<string>(...protections))],
      description:
        'What a node with `ssh` does without: `"firewall"`, `"encryption"` or `"network"`. Each also switches the later ones off. Set it alike on all nodes of a cluster.',
    }),
    logs: logsAttribute,
    prepare: bool({
      optional: true,
      computed: true,
      description:
        "Installs Docker, nftables, rsync and WireGuard if the machine lacks them, by apt or dnf, and opens an active ufw or firewalld for the cluster and its listeners. A destroy closes them again, and leaves the packages. A running Docker is never upgraded or restarted. It needs `ssh` and root. Default: true for a login as root or with `sudo`.",
    }),
    docker_socket: string({
      optional: true,
      default: "/var/run/docker.sock",
      validators: [absolutePath()],
      description: "Socket of the machine's Docker engine.",
    }),
    consul_binary: string({
      optional: true,
      validators: [absolutePath()],
      description:
        "Path of the Consul program for a managed Consul: on the node's machine, or else on the machine Terraform runs on, from which it is copied. Default: `consul` on PATH, then `covey/bin/consul` in XDG_CACHE_HOME (~/.cache); if there is none, it is downloaded.",
    }),
    local: single(
      {},
      { optional: true, description: "The node runs on the machine Terraform runs on." },
    ),
    ssh: sshAttribute,
    docker: dockerAttribute,
    runtime: string({
      optional: true,
      validators: [localPath()],
      description:
        "Path on the machine Terraform runs on of a Node.js program for the node's platform. It is copied to the node. Default: the Node.js that Covey pins for Linux on x64 and arm64.",
    }),
    timeouts: nodeTimeouts,
    api: string({ computed: true, description: "URL of the node's own API." }),
    status: string({
      computed: true,
      description:
        '`"alive"`; `"down"`: the next apply starts the node again; `"lost"`: its machine is unavailable, and applies leave it out; `"refused"`: its last login has failed.',
    }),
    agent_hash: string({ computed: true, description: "SHA-256 of the agent's program." }),
    runtime_hash: string({
      computed: true,
      description:
        "SHA-256 of the Node.js program the agent runs on. For a new node without `runtime` it is known after apply.",
    }),
    config_hash: string({
      computed: true,
      description:
        "SHA-256 of the agent's configuration, without the values that differ between machines.",
    }),
  },
} as const;

export type NodeModel = Model<typeof nodeSchema>;
export type NodePlan = PlanModel<typeof nodeSchema>;

/** Cluster and name of an existing node, from its ID. */
export function nameOf({ id }: Pick<NodeModel, "id">): NodeName {
  const [cluster = "", node = ""] = present(id, "id").split("/");
  return { cluster, node };
}
