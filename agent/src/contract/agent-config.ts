import * as z from "zod";
import { clusterNetwork, isolations, networkRange } from "../model/node/cluster-network";
import { allowedNetwork } from "../model/node/firewall";
import { garbageDefaults } from "../model/node/garbage";
import { publicAddressesMost } from "../model/node/public-addresses";
import { wireguard } from "../model/node/wireguard";
import { containerPatterns } from "../model/task/container";
import { itemSetsSchema } from "./item-sets";
import { defaultPorts, isReachableName, limits } from "./limits";
import { nameSchema } from "./service";

const { gpu, logDriver, logOption } = containerPatterns;
const ipv4 = z.ipv4();
const host = z
  .string()
  .refine(
    (text) => ipv4.safeParse(text).success || isReachableName(text),
    "must be an IPv4 address or a DNS name that the other nodes can reach",
  );
const port = z.number().int().min(1).max(65535);
const key32 = z
  .string()
  .refine((text) => Buffer.from(text, "base64").length === 32, "must be 32 bytes in base64");

const firewallSchema = z.strictObject({
  /** These reach every port, as the nodes do. */
  allow: z
    .array(z.string().refine(allowedNetwork.test, `must be ${allowedNetwork.rule}`))
    .max(allowedNetwork.atMost)
    .default([]),
  /** No rule closes this port, nor port 22. */
  sshPort: port.optional(),
});

const portRange = z
  .strictObject({ begin: port, end: port })
  .refine((range) => range.begin <= range.end, "begin must not be above end");

const consulSchema = z.discriminatedUnion("mode", [
  z.strictObject({
    mode: z.literal("managed"),
    /** Absolute path of the Consul binary. */
    binary: z.string().startsWith("/"),
    httpPort: port.default(8500),
    /** 53, so that containers can use it as their resolver. */
    dnsPort: port.default(53),
    gossipKey: key32,
    /** Management token; a UUID. */
    token: z.guid(),
    /** Resolvers for all names outside the cluster; empty: those of /etc/resolv.conf. */
    recursors: z.array(ipv4).default([]),
  }),
  z.strictObject({
    mode: z.literal("external"),
    /** `http://host:port` or `https://host:port` of this node's Consul agent. */
    address: z.url(),
    token: z.string().optional(),
    /** PEM: authorities for Consul's certificate, instead of the system's. */
    ca: z.string().includes("BEGIN CERTIFICATE").optional(),
    /** PEM: the client certificate for Consul, if it requires one. */
    cert: z.string().includes("BEGIN CERTIFICATE").optional(),
    key: z.string().includes("PRIVATE KEY").optional(),
    /** The resolver that containers get, if set. */
    dns: ipv4.optional(),
  }),
]);

const garbageSchema = z
  .strictObject({
    endedHours: z.number().min(0).max(8760).default(garbageDefaults.endedHours),
    endedPerService: z.number().int().min(0).max(1000).default(garbageDefaults.endedPerService),
    endedAtMost: z.number().int().min(0).max(1000).default(garbageDefaults.endedAtMost),
    imageUnusedHours: z.number().min(0).max(87_600).default(garbageDefaults.imageUnusedHours),
    diskHighPercent: z.number().min(1).max(100).default(garbageDefaults.diskHighPercent),
    diskLowPercent: z.number().min(0).max(100).default(garbageDefaults.diskLowPercent),
  })
  .refine((terms) => terms.diskLowPercent <= terms.diskHighPercent, {
    path: ["diskLowPercent"],
    error: "must not be above diskHighPercent",
  });

const logsSchema = z.strictObject({
  /** Disk space for the kept logs of all the node's tasks. undefined: the default budget. */
  budgetMiB: z.number().int().min(1).optional(),
  /** Docker's log driver for each task that names none. undefined: Docker writes a file. */
  driver: z
    .strictObject({
      name: z.string().regex(logDriver.regex, `must be ${logDriver.rule}`),
      options: z
        .record(z.string().regex(logOption.regex, `must be ${logOption.rule}`), z.string())
        .default({}),
    })
    .optional(),
});

/**
 * The agent's configuration file: JSON, readable only by its owner because it holds secrets.
 * Unknown keys are refused.
 */
export const agentConfigSchema = z
  .strictObject({
    cluster: nameSchema,
    datacenter: nameSchema.default("dc1"),
    node: nameSchema,
    /**
     * Reachable from every node and every container. A DNS name is resolved when the agent starts.
     * The others use it to reach the API and the streams, so `tls.cert` must be issued for that
     * name.
     */
    address: host,
    /** Where visitors reach the node. undefined: its first global address of each family. */
    publicAddresses: z.array(ipv4.or(z.ipv6())).max(publicAddressesMost).optional(),
    /** The global address at which deploys log in. A cloud's NAT may hide it from the machine. */
    sshAddress: z.string().optional(),
    ports: z
      .strictObject({
        api: port.default(defaultPorts.api),
        grpc: port.default(defaultPorts.grpc),
        mesh: port.default(defaultPorts.mesh),
      })
      .default(defaultPorts),
    /**
     * The declared voters, by name, each with an address or DNS name: 1, 3, 5 or 7 of them. They
     * are also the mesh's seeds, and the servers of a managed Consul.
     */
    voters: z
      .record(nameSchema, host)
      .refine(
        (voters) => [1, 3, 5, 7].includes(Object.keys(voters).length),
        "must be 1, 3, 5 or 7 voters: an even number survives no more failures than one voter fewer",
      )
      .refine(
        (voters) => new Set(Object.values(voters)).size === Object.keys(voters).length,
        "two voters have the same address",
      ),
    /**
     * The voters with which the cluster was founded, if they have changed since. They must stay the
     * same on all nodes: they are the first electorate, by which a node that knows no later one
     * judges candidates.
     */
    founders: z
      .array(nameSchema)
      .refine((names) => [1, 3, 5, 7].includes(names.length), "must be 1, 3, 5 or 7 names")
      .optional(),
    dataDir: z.string().startsWith("/"),
    /** Encrypts the mesh (AES-256-GCM) until `covey keys rotate` gives the cluster another key. */
    gossipKey: key32,
    /** Further keys that are accepted in received messages. */
    otherGossipKeys: z.array(key32).max(4).optional(),
    /** Bearer token of the HTTP API. */
    token: z.string().min(16),
    /** The cluster's first token, if it has been replaced: the key of the digests of secrets. */
    seed: z.string().min(16).optional(),
    /** Fingerprint of the cluster's first authority, if it has been replaced. */
    origin: z.string().optional(),
    tls: z.strictObject({
      ca: z.string().includes("BEGIN CERTIFICATE"),
      cert: z.string().includes("BEGIN CERTIFICATE"),
      key: z.string().includes("PRIVATE KEY"),
      /** The key of `ca`, with which a voter renews the nodes' certificates. */
      caKey: z.string().includes("PRIVATE KEY").optional(),
    }),
    /** The node's resources; missing ones are read from the machine. */
    resources: z
      .strictObject({
        cpus: z.number().positive().optional(),
        memMiB: z.number().int().positive().optional(),
        diskMiB: z.number().int().positive().optional(),
        ports: z.array(portRange).max(64).optional(),
        /**
         * The index or UUID that `nvidia-smi -L` lists or, for other makers, the device:
         * /dev/dri/renderD128.
         */
        gpus: z
          .array(z.string().regex(gpu.regex, `must be ${gpu.rule}`))
          .max(limits.gpus)
          .refine((ids) => new Set(ids).size === ids.length, "must not name a GPU twice")
          .optional(),
        /**
         * Named items, such as `{ "licences": ["a", "b"] }`: each item is for one task at a time.
         */
        sets: itemSetsSchema.optional(),
        /** The part that only one role and the roles below it are offered, by role. */
        reserved: z
          .record(
            z.string(),
            z.strictObject({
              cpus: z.number().positive().optional(),
              memMiB: z.number().int().positive().optional(),
              diskMiB: z.number().int().positive().optional(),
              gpus: z.number().int().positive().optional(),
              ports: z.array(portRange).max(64).optional(),
              sets: itemSetsSchema.optional(),
            }),
          )
          .default({}),
      })
      .default({ reserved: {} }),
    attributes: z.record(z.string().min(1).max(128), z.string().max(256)).default({}),
    docker: z
      .strictObject({
        socket: z.string().startsWith("/").default("/var/run/docker.sock"),
        /** Docker network the node's bridge tasks join; undefined: Docker's default bridge. */
        network: z.string().optional(),
      })
      .default({ socket: "/var/run/docker.sock" }),
    /**
     * When the agent removes unused images, and the containers of ended tasks, which are kept for
     * their logs.
     */
    garbage: garbageSchema.default(garbageDefaults),
    logs: logsSchema.optional(),
    consul: consulSchema,
    /** Closes the ports of Covey and of its tasks to strangers. undefined: they are open. */
    firewall: firewallSchema.optional(),
    /** Sends the traffic between nodes through WireGuard. undefined: it is plain. */
    encryption: z
      .strictObject({
        /** The tunnel's MTU. undefined: it follows from the MTU of the node's interface. */
        mtu: z.number().int().min(wireguard.mtu.least).max(wireguard.mtu.most).optional(),
      })
      .optional(),
    /** Gives tasks addresses that all nodes route. It needs `encryption`. undefined: they have none. */
    network: z
      .strictObject({
        range: z
          .string()
          .refine(networkRange.test, `must be ${networkRange.rule}`)
          .default(clusterNetwork.defaultRange),
        isolation: z.enum(isolations).default("off"),
      })
      .optional(),
    /** Keeps an active ufw or firewalld open for the cluster and its listeners. */
    opensHostFirewall: z.boolean().optional(),
    /** The machine is a server of its own, reached by SSH, and not a laptop or a container. */
    isServer: z.boolean().optional(),
    mesos: z
      .strictObject({
        /**
         * Image for commands that frameworks launch without one; a principal's own image comes
         * first. undefined: such commands are refused.
         */
        commandImage: z.string().min(1).max(512).optional(),
      })
      .default({}),
    /** Timing of the mesh: `local` for one machine, `lan` for one site, `wan` for several. */
    preset: z.enum(["local", "lan", "wan"]).default("lan"),
    logLevel: z.enum(["debug", "info", "warn", "error"]).default("info"),
  })
  .superRefine((config, context) => {
    if (config.network && !config.encryption)
      context.addIssue({
        code: "custom",
        path: ["network"],
        message:
          "needs encryption, whose tunnel carries its packets: add encryption, or remove network",
      });
    const declared = config.voters[config.node];
    if (declared !== undefined && declared !== config.address)
      context.addIssue({
        code: "custom",
        path: ["address"],
        message: `voter '${config.node}' is declared at ${declared}`,
      });
    const taken = Object.entries(config.voters).find(
      ([name, address]) => address === config.address && name !== config.node,
    );
    if (taken)
      context.addIssue({
        code: "custom",
        path: ["address"],
        message: `${config.address} is the address of voter '${taken[0]}'`,
      });
  });

/** The form that is written to the file. */
export type RawAgentConfig = z.input<typeof agentConfigSchema>;
/** With defaults. */
export type AgentConfig = z.output<typeof agentConfigSchema>;
