import { consentPattern } from "./access/scopes";
import { errorAlertField } from "./balancer/definition";
import type { InputOf, StoredOf } from "./definition/field";
import { choice, flag, list, map, object, text, whole } from "./definition/field";
import { instancesMost, scaleFields } from "./scale";
import { certifiedPattern, dnsFields } from "./dns";
import { siteFields } from "./site";
import { servicePattern } from "./task/task-names";
import { containerPatterns } from "./task/container";
import { askedFields, healthInputFields } from "./task/health";
import { provisionLimits, taskLimits } from "./task/limits";
import { provisionFields, provisionInputFields } from "./task/provision";
import { protocols, templateFields } from "./task/task";
import { volumePattern } from "./volume/mount";

export const serviceLimits = {
  instances: instancesMost,
  constraints: 16,
  tags: 64,
  sharedWith: 64,
  revisionCharacters: 256,
} as const;

export { servicePattern };

const portFields = {
  name: text({
    pattern: {
      regex: /^[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?$/,
      rule: "1 to 15 of a-z, 0-9 and '-', beginning and ending with a letter or digit",
    },
    says: "Health checks and DNS SRV records use this name. Each port has one of its own.",
  }),
  /** 0, on the host's network only: the master chooses one. */
  containerPort: whole({
    min: 0,
    max: 65535,
    says: 'Where the process listens. 0, with `network = "host"`: one of the node\'s range, which the process finds in `PORT_NAME`.',
  }),
  hostPort: whole({
    optional: true,
    min: 1,
    max: 65535,
    says: "The port on the node, such as 80. A node then runs at most one instance. Default: one of the node's range, a different one for each instance.",
  }),
  protocol: choice({ words: protocols, default: "tcp", says: "What is published." }),
  public: flag({
    optional: true,
    unless: false,
    says: "The nodes' firewall leaves this port open to every machine.",
  }),
} as const;

/** Marathon's operators (docs/constraints.md of mesosphere/marathon). */
const constraintOperators = ["UNIQUE", "CLUSTER", "GROUP_BY", "LIKE", "UNLIKE", "MAX_PER"] as const;

const constraintFields = {
  attribute: text({
    min: 1,
    max: 128,
    says: "A node's attribute, or `node` for the node itself.",
  }),
  operator: choice({ words: constraintOperators, says: "The same operators as Marathon's." }),
  value: text({
    optional: true,
    max: 256,
    says: "What the operator needs: a regular expression for `LIKE` and `UNLIKE`, a number for `MAX_PER` and `GROUP_BY`, a value for `CLUSTER`.",
  }),
} as const;

const day = 86_400_000;

/** The pace of a rolling update, and its canary. */
const updateFields = {
  atOnce: whole({
    optional: true,
    min: 1,
    max: serviceLimits.instances,
    says: "How many instances are replaced at a time. Default: a quarter of them, at least one.",
  }),
  pauseMs: whole({
    optional: true,
    min: 0,
    max: day,
    says: "How long a new instance must be ready before an old one ends for it. Default: 0, and 3000 without a check.",
  }),
  canary: whole({
    optional: true,
    min: 1,
    max: serviceLimits.instances,
    says: "How many instances of a new version run first, beside all old ones. They get their share of the traffic. Set it to `instances` for a blue-green update.",
  }),
  watchMs: whole({
    optional: true,
    min: 0,
    max: day,
    says: "How long the canary must be ready, without failures and with no more errors than the old version, before it is promoted. Default: 60000.",
  }),
  promote: choice({
    words: ["auto", "manual"],
    optional: true,
    unless: "auto",
    says: "`manual`: the update waits for `covey promote`. Default: `auto`.",
  }),
} as const;

/** An authority that issues certificates by ACME (RFC 8555). */
const authorityFields = {
  email: text({
    inPlace: true,
    optional: true,
    pattern: { regex: /^[^\s@]{1,64}@[^\s@]{1,190}$/, rule: "an address such as ops@example.org" },
    says: "Where the authority may write to.",
  }),
  directory: text({
    optional: true,
    pattern: { regex: /^https:\/\/[!-~]{1,1000}$/, rule: "an address that begins with https://" },
    says: "The authority's ACME directory. Default: Let's Encrypt.",
  }),
  directoryCa: text({
    inPlace: true,
    optional: true,
    max: 65_536,
    says: "The certificate, as PEM, that signs the certificate of a private authority's directory.",
  }),
} as const;

/** A certificate that the cluster gets and renews. */
const certificateFields = {
  domains: list({
    of: text({ pattern: certifiedPattern }),
    min: 1,
    max: 100,
    says: "The domains, which must lead to the instances of this service. The first is the certificate's name. A wildcard such as `*.example.org` needs `dns`.",
  }),
  ...authorityFields,
} as const;

const servingFields = {
  https: flag({ default: false, says: "The cluster gets a certificate for each domain." }),
  ...authorityFields,
} as const;

const time = whole({ min: 0, max: Number.MAX_SAFE_INTEGER });

/** The app of Marathon that a service stands for. Times are calendar times. */
const marathonFields = {
  /** The definition as JSON. */
  posted: text({}),
  createdMs: time,
  /** The last change that replaced the instances. */
  configuredMs: time,
  changedMs: time,
  /** A new version starts when these services have all their instances ready. */
  after: list({ optional: true, of: text({}), max: serviceLimits.instances }),
} as const;

/** A long-running program of several instances, as it is stored. */
export const serviceFields = {
  name: text({ pattern: servicePattern, says: "The service is found as `NAME.service.consul`." }),
  scope: text({
    inPlace: true,
    optional: true,
    pattern: servicePattern,
    says: "The stage, app or preview that it belongs to. The command line and the console filter by it.",
  }),
  stack: text({
    inPlace: true,
    optional: true,
    since: "0.6.0",
    min: 1,
    max: 255,
    says: "The name of its stack, if another stack has the cluster. Without `scope`, isolation keeps it with the others of this name.",
  }),
  sharedWith: list({
    inPlace: true,
    optional: true,
    since: "0.6.0",
    of: text({ pattern: consentPattern }),
    max: serviceLimits.sharedWith,
    says: "The scopes or stacks of other owners that may name it, as in a link or a mount. `pr-*` stands for all that begin so. Default: none.",
  }),
  /**
   * Part of the names of its containers. Set when the service changed without needing new
   * containers, or when a restart was requested. undefined: the hash that `specVersion` makes of
   * all other fields.
   */
  version: text({
    inPlace: true,
    internal: true,
    optional: true,
  }),
  /** A deploy has removed the service. It runs until nothing leads to it. */
  retired: flag({ inPlace: true, internal: true, optional: true, unless: false }),
  /** Marathon's API made the service. A definition from elsewhere takes it over. */
  marathon: object({
    inPlace: true,
    internal: true,
    optional: true,
    fields: marathonFields,
  }),
  instances: whole({
    inPlace: true,
    default: 1,
    min: 0,
    max: serviceLimits.instances,
    says: "How many instances run. With 0 the service stays, but nothing runs.",
  }),
  everywhere: flag({
    inPlace: true,
    optional: true,
    unless: false,
    says: "In place of `instances`: one instance on every node that meets the constraints, new nodes included. Nodes that are unavailable, drained or deactivated do not count.",
  }),
  scale: object({
    inPlace: true,
    optional: true,
    fields: scaleFields,
    says: "Autoscaling, in place of `instances`: a load sets the number of instances. An apply does not reset it.",
  }),
  yields: flag({
    inPlace: true,
    optional: true,
    unless: false,
    says: "With `scale`: the instances above its `min` use spare capacity and can be preempted.",
  }),
  ...templateFields,
  ports: list({
    default: [],
    of: object({ fields: portFields }),
    max: taskLimits.ports,
    says: "The first is the service's port in DNS.",
  }),
  constraints: list({
    inPlace: true,
    default: [],
    of: object({ fields: constraintFields }),
    max: serviceLimits.constraints,
    says: "Which nodes may run instances.",
  }),
  /**
   * These ports are not reserved, because an instance and its successor hold them together for a
   * while. An instance of a new version starts on the node of an old one, which ends when its
   * successor is ready.
   */
  sharedPorts: list({
    optional: true,
    of: whole({ min: 1, max: 65535 }),
    max: taskLimits.ports,
    says: "With `network = \"host\"`: ports of the node that an instance hands over to its successor, which starts beside it. Both hold them for a while (SO_REUSEPORT, or sockets passed on), so they must be outside the node's range. The first is the service's port in DNS.",
  }),
  publicSharedPorts: list({
    optional: true,
    of: whole({ min: 1, max: 65535 }),
    max: taskLimits.ports,
    says: "The nodes' firewall leaves these shared ports open to every machine.",
  }),
  tags: list({
    inPlace: true,
    optional: true,
    of: text({
      pattern: {
        // eslint-disable-next-line no-control-regex -- these are what it refuses
        regex: /^[^\0-\x1f\x7f]{1,1024}$/,
        rule: "1 to 1024 characters without control characters",
      },
    }),
    max: serviceLimits.tags,
    says: "Tags of the service in Consul, such as `traefik.enable=true`. By a tag that is a DNS label (1 to 63 of a-z, 0-9 and '-') the service is also found as `TAG.NAME.service.consul`.",
  }),
  exclusive: flag({
    optional: true,
    unless: false,
    says: "Never two instances at once, as a database with one directory needs it. An update ends the old instance before it starts the new one, and an instance on a lost node is replaced only when the node is back or declared gone. Allows one instance at most.",
  }),
  scratch: list({
    inPlace: true,
    optional: true,
    since: "0.6.0",
    withoutIt: "that agent refuses no image for its `VOLUME`",
    of: text({ pattern: containerPatterns.path }),
    max: taskLimits.volumes,
    says: "Folders whose files may end with their container. A new version is refused if its image has a `VOLUME` that is neither mounted nor within one of these.",
  }),
  keepsFormer: list({
    inPlace: true,
    optional: true,
    since: "0.6.0",
    withoutIt: "a changed password ends at once",
    of: text({
      pattern: { regex: /^\w[\w.-]{0,53}$/, rule: "a secret's name of at most 54 characters" },
    }),
    max: provisionLimits.secrets,
    says: "Names of `secrets` with which clients log in to this service. After a change, instances also find each earlier value as `/run/secrets/NAME.former-NN`. When no service or job has one, the instances are replaced by ones without them. Default: none.",
  }),
  /** The earlier values of `keepsFormer` that clients may still have. */
  formerSecrets: list({
    inPlace: true,
    internal: true,
    optional: true,
    since: "0.6.0",
    withoutIt: "a changed password ends at once",
    of: provisionFields.secrets.of,
    max: provisionLimits.secrets,
  }),
  beforeUpdate: text({
    inPlace: true,
    optional: true,
    pattern: servicePattern,
    says: "The name of a job that runs once for each new version, before its first instance starts, as for a database's migration. Services that name the same job share one run for a release. If it fails, the old version stays, and the next deploy runs it again. Scaling and replacements do not run it.",
  }),
  near: text({
    inPlace: true,
    optional: true,
    pattern: volumePattern,
    says: "The name of a volume. Among nodes with equally many instances, a new instance prefers one that holds a member of this volume.",
  }),
  nodeEnv: map({
    optional: true,
    keys: containerPatterns.envName,
    of: text({ min: 1, max: 128 }),
    max: serviceLimits.constraints,
    says: 'Variables that get an attribute of the instance\'s node, as `RACK = "rack"`. If the node has no such attribute, the variable keeps its value in `env`.',
  }),
  last: text({
    inPlace: true,
    optional: true,
    max: 15,
    says: "With `volumes`: one of the further names in DNS, such as `primary`. An update stops the instance that has this name after all others.",
  }),
  rollback: flag({
    inPlace: true,
    optional: true,
    unless: true,
    says: "Whether Covey rolls back to the last good version when a new one does not become healthy. Default: true.",
  }),
  update: object({
    inPlace: true,
    optional: true,
    fields: updateFields,
    says: "The pace of a rolling update, and its canary.",
  }),
  certificate: object({
    optional: true,
    fields: certificateFields,
    says: "A certificate that the cluster gets by ACME and renews. Instances find it with its key in `/run/secrets/certificate.pem`. They must answer the authority on port 80, as a load balancer with `https` does.",
  }),
  ...siteFields,
  servesDomains: object({
    optional: true,
    fields: servingFields,
    says: "Only for the service of a `covey_load_balancer`, which sets it: the instances serve the `domains` of all services.",
  }),
  errorAlert: object({
    ...errorAlertField,
    inPlace: true,
    since: "0.6.0",
    withoutIt: "that master raises no alert for failed requests",
    says: "Only for the service of a `covey_load_balancer`, which sets it from its own `error_alert`.",
  }),
  ...dnsFields,
  rebalance: flag({
    inPlace: true,
    optional: true,
    unless: true,
    says: "Whether an instance may move to a node that joins or returns, if that node has two fewer instances than another. Instances with a writable volume never move. Default: true.",
  }),
  survives: flag({
    inPlace: true,
    optional: true,
    unless: true,
    since: "0.6.0",
    withoutIt: "that master makes no promise to survive a server",
    says: "`false` excuses it from the promise that the cluster survives the death of any one server. Default: true.",
  }),
  revision: text({
    optional: true,
    unless: "",
    max: serviceLimits.revisionCharacters,
    says: 'Any text, such as a commit or an image\'s digest. When it changes, all instances are replaced one by one. Use it with `pull = "always"` to roll out a new build of the same tag.',
  }),
} as const;

export type ServiceSpec = StoredOf<typeof serviceFields>;
export type ServicePort = ServiceSpec["ports"][number];
export type Constraint = ServiceSpec["constraints"][number];
export type CertificateTerms = NonNullable<ServiceSpec["certificate"]>;
export type AuthorityTerms = Omit<CertificateTerms, "domains">;

/** The authority whose challenges the service answers. undefined: it gets no certificate. */
export function authorityOf({
  certificate,
  servesDomains,
}: Pick<ServiceSpec, "certificate" | "servesDomains">): AuthorityTerms | undefined {
  return certificate ?? (servesDomains?.https ? servesDomains : undefined);
}

type Secrets = {
  [K in keyof typeof serviceFields]: (typeof serviceFields)[K] extends { sensitive: true }
    ? K
    : never;
}[keyof typeof serviceFields];

const secrets = Object.entries(serviceFields).flatMap(([name, field]) =>
  "sensitive" in field ? name : [],
);

/** Without the fields that are secrets. `provision` hides its own. */
export function withoutSecrets<T extends Partial<ServiceSpec>>(spec: T): Omit<T, Secrets> {
  if (!secrets.some((name) => name in spec)) return spec;
  const open = Object.entries(spec).filter(([name]) => !secrets.includes(name));
  return Object.fromEntries(open) as Omit<T, Secrets>;
}

/** Whether the service has something that a successor with another name could not share with it. */
export function endsAtOnce(service: {
  readonly volumes?: readonly unknown[] | null | undefined;
  readonly exclusive?: boolean | null | undefined;
  readonly consulToken?: boolean | null | undefined;
}): boolean {
  return [service.volumes?.length, service.exclusive, service.consulToken].some(Boolean);
}

/** The fields as the API takes them, where they differ from the stored ones. */
export const serviceInputFields = {
  ...serviceFields,
  health: object({ ...serviceFields.health, fields: healthInputFields }),
  awaitPort: flag({
    inPlace: true,
    optional: true,
    unless: true,
    since: "0.6.0",
    says: "Without `health` and `readiness`, an instance is ready while it listens on its first TCP port. `false`: it is ready as soon as it runs. Default: true.",
  }),
  readiness: object({ ...serviceFields.readiness, fields: askedFields }),
  provision: object({ optional: true, fields: provisionInputFields }),
} as const;

export type ServiceInput = InputOf<typeof serviceInputFields>;

/** The secrets that the cluster adds to a service that has an authority. */
export const certificateSecrets = {
  thumbprint: "acme-thumbprint",
  certificate: "certificate.pem",
} as const;
