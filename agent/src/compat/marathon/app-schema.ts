/** The keys of an app in Marathon 0.8 to 1.11, with Marathon's defaults (app.raml). */
import * as z from "zod";

/** Templates often put numbers into quotes. */
function numeric<T extends z.ZodType>(schema: T) {
  const read = (value: unknown): unknown =>
    typeof value === "string" && /^\d+(\.\d+)?$/.test(value) ? Number(value) : value;
  return z.preprocess(read, schema);
}

const amount = numeric(z.number().min(0));
const count = numeric(z.number().int().min(0));
const port = numeric(z.number().int().min(0).max(65_535));
const share = numeric(z.number().min(0).max(1));
const words = z.array(z.string());
const labels = z.record(z.string(), z.string());
const anything = z.unknown().optional();

const namedPort = {
  name: z.string().optional(),
  protocol: z.enum(["tcp", "udp", "udp,tcp", "tcp,udp"]).default("tcp"),
  labels: labels.default({}),
};

const portMappings = z.array(
  z.object({
    ...namedPort,
    containerPort: port.default(0),
    hostPort: port.default(0),
    servicePort: port.default(0),
    networkNames: words.optional(),
  }),
);

const volume = z.object({
  containerPath: z.string().min(1),
  hostPath: z.string().optional(),
  mode: z.enum(["RO", "RW"]).default("RW"),
  secret: z.string().optional(),
  persistent: z.looseObject({ size: amount }).optional(),
  external: z.looseObject({ name: z.string(), size: amount.optional() }).optional(),
});

const container = z.object({
  type: z.enum(["DOCKER", "MESOS"]).default("DOCKER"),
  docker: z
    .object({
      image: z.string().min(1),
      network: z.enum(["HOST", "BRIDGE", "USER", "NONE"]).optional(),
      portMappings: portMappings.optional(),
      privileged: z.boolean().default(false),
      forcePullImage: z.boolean().default(false),
      parameters: z
        .array(z.object({ key: z.string(), value: z.string() }))
        .max(256)
        .default([]),
      pullConfig: z.object({ secret: z.string() }).optional(),
      credential: anything,
    })
    .optional(),
  portMappings: portMappings.optional(),
  volumes: z.array(volume).default([]),
  appc: anything,
  linuxInfo: anything,
});

const healthCheck = z.object({
  protocol: z
    .enum(["HTTP", "HTTPS", "TCP", "COMMAND", "MESOS_HTTP", "MESOS_HTTPS", "MESOS_TCP"])
    .default("HTTP"),
  path: z.string().optional(),
  portIndex: count.optional(),
  port: port.optional(),
  portName: z.string().optional(),
  command: z.object({ value: z.string() }).optional(),
  gracePeriodSeconds: amount.default(300),
  intervalSeconds: amount.default(60),
  timeoutSeconds: amount.default(20),
  maxConsecutiveFailures: count.default(3),
  delaySeconds: amount.optional(),
  ignoreHttp1xx: z.boolean().optional(),
  ipProtocol: z.enum(["IPv4", "IPv6"]).optional(),
});

const readinessCheck = z.object({
  name: z.string().default("readinessCheck"),
  protocol: z.enum(["HTTP", "HTTPS"]).default("HTTP"),
  path: z.string().default("/"),
  portName: z.string().default("http-api"),
  intervalSeconds: amount.default(30),
  timeoutSeconds: amount.default(10),
  httpStatusCodesForReady: z.array(count).default([200]),
  preserveLastResponse: z.boolean().default(false),
});

const fetched = z.object({
  uri: z.string(),
  extract: z.boolean().default(true),
  executable: z.boolean().default(false),
  cache: z.boolean().default(false),
  destPath: z.string().optional(),
  outputFile: z.string().optional(),
});

const network = z.object({
  mode: z.enum(["host", "container/bridge", "container"]).default("container"),
  name: z.string().optional(),
  labels: labels.optional(),
});

const limit = z.union([z.literal("unlimited"), amount]).optional();

export const appSchema = z.object({
  id: z.string(),
  cmd: z.string().optional(),
  args: words.optional(),
  user: z.string().optional(),
  env: z.record(z.string(), z.union([z.string(), z.object({ secret: z.string() })])).default({}),
  labels: labels.default({}),
  instances: count.default(1),
  cpus: amount.default(1),
  mem: amount.default(128),
  disk: amount.default(0),
  gpus: count.default(0),
  executor: z.string().default(""),
  constraints: z.array(words.min(2).max(3)).default([]),
  dependencies: words.default([]),
  uris: words.optional(),
  fetch: z.array(fetched).optional(),
  storeUrls: words.optional(),
  ports: z.array(port).optional(),
  portDefinitions: z.array(z.object({ ...namedPort, port: port.default(0) })).optional(),
  requirePorts: z.boolean().default(false),
  networks: z.array(network).optional(),
  ipAddress: anything,
  container: container.optional(),
  healthChecks: z.array(healthCheck).default([]),
  readinessChecks: z.array(readinessCheck).default([]),
  check: anything,
  backoffSeconds: amount.default(1),
  backoffFactor: amount.default(1.15),
  maxLaunchDelaySeconds: amount.default(300),
  upgradeStrategy: z
    .object({ minimumHealthCapacity: share.default(1), maximumOverCapacity: share.default(1) })
    .optional(),
  taskKillGracePeriodSeconds: amount.optional(),
  killSelection: z.enum(["YOUNGEST_FIRST", "OLDEST_FIRST"]).default("YOUNGEST_FIRST"),
  unreachableStrategy: anything,
  residency: anything,
  acceptedResourceRoles: words.optional(),
  role: z.string().optional(),
  secrets: z.record(z.string(), z.object({ source: z.string() })).default({}),
  tty: z.boolean().optional(),
  resourceLimits: z.object({ cpus: limit, mem: limit }).optional(),
});

/** An app in the form in which it was posted, with defaults. */
export type PostedApp = z.output<typeof appSchema>;

/** Marathon adds these to its answers, and people post what they have fetched. */
export const statusKeys: ReadonlySet<string> = new Set([
  "version",
  "versionInfo",
  "tasks",
  "tasksStaged",
  "tasksRunning",
  "tasksHealthy",
  "tasksUnhealthy",
  "taskStats",
  "deployments",
  "lastTaskFailure",
  "readinessCheckResults",
]);
