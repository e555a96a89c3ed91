/** Bounds of a task, and so of a service. The error for a value outside them names them. */
export const taskLimits = {
  imageIds: 32,
  ports: 32,
  /** The same bounds apply to a node. */
  gpus: 64,
  envEntries: 256,
  envValueBytes: 32 * 1024,
  commandWords: 256,
  memoryMiB: 16 * 1024 * 1024,
  /** Mounts: several may be of one volume. */
  volumes: 32,
  dnsNames: 8,
  problems: 8,
  links: 64,
  labels: 64,
  labelBytes: 4096,
} as const;

/** For one load balancer. One of its ports is for its status. */
export const balancerLimits = { listeners: taskLimits.ports - 1, rules: 100 } as const;

export const headerLimits = { entries: 16 } as const;

export const containerLimits = {
  aliases: 32,
  tmpfsOptions: 16,
  listed: 32,
  capabilities: 64,
  memoryMiB: taskLimits.memoryMiB,
  pids: 4_194_304,
  logMiB: 4096,
  logFiles: 100,
  logOptions: 32,
  /** glibc's resolver takes six, and one of them is the node's own. */
  searchDomains: 5,
} as const;

/** All secrets and files of a service fit into one request, and into one value of the store. */
export const provisionLimits = {
  credentialCharacters: 4096,
  secrets: 32,
  secretBytes: 64 * 1024,
  files: 64,
  secretsAndFilesBytes: 128 * 1024,
  artifacts: 16,
} as const;
