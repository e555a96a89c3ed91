/**
 * Composition root of the provider's process: its resources, and the clock, environment and network
 * they use.
 */
import { realpathSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
// First, because the modules loaded after it must not print into the handshake.
import { attributes, types, isUnknown, serveProvider, withProviderData } from "./plugin";
import {
  recoveringVariable,
  recoveryVariable,
  type StateRecovery,
  version,
} from "@covey/agent/contract";
import { findState } from "@covey/agent/files";
import { consulSupply, fileDigest, Machines, ProgramHashes, runtimesIn } from "./connection";
import type { Runtimes } from "./connection";
import {
  Contacts,
  defaultNodeTiming,
  engineAddress,
  guardedResources,
  JobWaits,
  PlanRecord,
  reachAgentsBy,
  RecoveryFiles,
  SshRoutes,
  stackAt,
  StoredState,
  throughEngine,
  useOwnKey,
  VoterTurns,
} from "./resources";
import type { AgentBundle, ProviderData } from "./resources";

const machines = new Machines();
const hashes = new ProgramHashes();
const consul = consulSupply(setting);
const voterTurns = new VoterTurns();
const jobWaits = new JobWaits();
const warnedClusters = new Set<string>();
const attachedNodes = new Set<string>();
const contacts = new Contacts(() => process.uptime() * 1000);
const recovery = JSON.parse(setting(recoveryVariable) ?? "null") as StateRecovery | null;
const statePlace = findState(process.cwd(), { env: process.env });
const storedState = new StoredState(statePlace, setting("TERRAFORM_BINARY_NAME"));
const routes = new SshRoutes({
  connections: machines.connections,
  env: process.env,
  recovery,
  stored: (cluster, mayPull) => storedState.hostsOf(cluster, mayPull),
});

export const provider = withProviderData<ProviderData>().provider({
  name: "covey",
  address: "registry.terraform.io/covey/covey",
  version,
  schema: {
    description:
      "Covey turns a set of Linux machines into one computer.\n\nOn Linux the provider includes its Node.js, which needs glibc and libatomic. The images of Terraform and OpenTofu are based on Alpine, which has none: copy `terraform` or `tofu` from them into a Debian image, or add Node.js 26 or newer to them.",
    attributes: {
      access_key: attributes.string({
        optional: true,
        sensitive: true,
        description:
          "The `access_key` of a cluster, used to import services; or a key from `covey principals key`, which also serves all resources whose `cluster` is just the cluster's name. Default: COVEY_ACCESS_KEY.",
      }),
      after: attributes.list(types.string, {
        optional: true,
        description:
          "An attribute of each machine that this configuration creates, such as its address. Terraform then removes no node before all new machines exist. The provider does not read the values. `addServers` sets it.",
      }),
      domains: attributes.map(types.string, {
        optional: true,
        description:
          'The service of each domain in this configuration, as `{ "example.org/blog" = "blog" }`. Terraform may remove a renamed service long before it shows the provider the new one. With this, the old one serves until then. Covey\'s constructs set it.',
      }),
      through: attributes.string({
        optional: true,
        validators: [engineAddress()],
        description:
          "The Docker engine that runs the nodes' containers, in the form of `docker.host`. Set it if this machine has no route to the containers' addresses: the provider then reaches the agents from within the containers. Default: COVEY_THROUGH; without it, directly.",
      }),
    },
  },
  configure(context, config) {
    const domains = isUnknown(config.domains) ? null : config.domains;
    const data = { ...dataOf(knownText(config.access_key)), domains: domains ?? {} };
    useOwnKey(data.accessKey);
    const through = knownText(config.through) ?? setting("COVEY_THROUGH");
    const dial = through === undefined ? undefined : throughEngine(data, through);
    routes.check();
    reachAgentsBy((cluster) => dial ?? routes.to(cluster));
    data.recoveryFiles?.protectState(context);
    return data;
  },
  resources: guardedResources({
    stack: stackAt(statePlace, hostname()),
    place: statePlace,
    stored: storedState,
    routes,
    isRecovering: recovery !== null || setting(recoveringVariable) !== undefined,
    recovery,
  }),
});

function dataOf(accessKey: string | undefined): ProviderData {
  return {
    accessKey: accessKey ?? setting("COVEY_ACCESS_KEY"),
    rebuilds: setting("COVEY_REBUILD") !== undefined,
    joinKeyFile: setting("COVEY_JOIN_KEY_FILE"),
    sshKeyFile: setting("COVEY_SSH_KEY_FILE"),
    dockerCertPath: setting("DOCKER_CERT_PATH"),
    recoveryFiles: new RecoveryFiles(statePlace),
    bundle: bundleBeside(__filename),
    runtimes: runtimesBeside(__filename),
    programHash: (path) => hashes.of(path),
    consulSupply: consul,
    machines,
    nodeTiming: defaultNodeTiming,
    contacts,
    // With `--debug`, one process serves many plans, and each configures it first.
    plan: new PlanRecord(),
    voterTurns,
    jobWaits,
    warnedClusters,
    attachedNodes,
    now: () => new Date(),
  };
}

/**
 * The agent's program is in the same folder as the provider's, once Terraform's links are resolved.
 */
function bundleBeside(program: string): AgentBundle {
  const path = join(dirname(realpathSync(program)), "covey.js");
  let hash: Promise<string> | undefined;
  return { path, hash: () => (hash ??= digest(path)) };
}

function runtimesBeside(program: string): Runtimes {
  const platform = { os: process.platform, arch: process.arch };
  const folder = join(dirname(realpathSync(program)), "runtimes");
  return runtimesIn(folder, { path: process.execPath, platform });
}

async function digest(path: string): Promise<string> {
  try {
    return await fileDigest(path);
  } catch (cause) {
    throw new Error(
      `the agent's program ${path} cannot be read. It belongs in the same folder as the provider's program: install the provider again`,
      { cause },
    );
  }
}

function setting(name: string): string | undefined {
  const value = process.env[name];
  return value === "" ? undefined : value;
}

function knownText(value: unknown): string | undefined {
  return typeof value === "string" && !isUnknown(value) ? value : undefined;
}

if (require.main === module) void serveProvider(provider);
