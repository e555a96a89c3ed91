import { consolePaths } from "../../contract/console";
import { defaultPorts } from "../../contract/index";
import { backupLines } from "../../contract/text/backup-prop";
import { isPrivateAddress } from "../../model/private-address";
import { keepingMounts } from "../../model/task/image-folders";
import { type CloudWish, serversOf } from "./cloud";
import type { Machine } from "./machine";
import type { OwnApp } from "./own-app";
import type { Engine } from "./toolchain";

/** The content of the generated program. */
export interface Wish {
  /** Name of the stack and the cluster: a DNS label. */
  readonly name: string;
  readonly engine: Engine;
  /** Empty: three nodes in `cloud`, or else on the machine that deploys. */
  readonly machines: readonly Machine[];
  readonly cloud?: CloudWish | undefined;
  /** Addresses in use on the machine that deploys, for example by nodes of other clusters. */
  readonly taken: readonly string[];
  /** The web service is served by HTTPS there. */
  readonly domain?: string | undefined;
  /** The repository for all backups. */
  readonly backup?: string | undefined;
  /** The web service is built from it. undefined: it is nginx. */
  readonly app?: OwnApp | undefined;
  /** The services of compose.ts take the place of the web service. */
  readonly isCompose?: boolean;
}

const localNodes = 3;

/** The largest of 1, 3, 5 and 7 that is not above the number of nodes. */
export function votersAmong(nodes: number): number {
  return [7, 5, 3].find((voters) => voters <= nodes) ?? 1;
}

export function nodesOf({ machines }: Wish): number {
  return machines.length === 0 ? localNodes : machines.length;
}

export function hasServers({ machines, cloud }: Pick<Wish, "machines" | "cloud">): boolean {
  return machines.length > 0 || cloud !== undefined;
}

/** The complete main.ts. */
export function programOf(wish: Wish): string {
  const name = JSON.stringify(wish.name);
  return `${importsOf(wish)}import { App, TerraformStack } from "${wish.engine}";
${composeImportOf(wish)}
const app = new App();
const stack = new TerraformStack(app, ${name});

${clusterOf(wish)}
app.synth();
`;
}

/** The part to add to an existing program that has a stack. */
export function additionOf(wish: Wish): string {
  return `${importsOf(wish)}${composeImportOf(wish)}\n${clusterOf(wish)}`;
}

function composeImportOf({ isCompose }: Wish): string {
  return isCompose ? 'import { addServices } from "./compose.js";\n' : "";
}

function importsOf(wish: Wish): string {
  const secret = backupOf(wish).length > 0 ? ", secretVariable" : "";
  const nodes = wish.cloud ? "Cloud, Cluster" : "Cluster, Host";
  return `import { ${nodes}${wish.app ? ", Image" : ""}${secret} } from "covey";\n`;
}

/** Whether the program keeps data on servers, whose deploy needs a backup. */
export function lacksBackup(wish: Wish): boolean {
  const { backup, app, isCompose } = wish;
  return backup === undefined && hasServers(wish) && (isCompose === true || !!app?.kept.length);
}

function backupOf(wish: Wish): string[] {
  if (wish.backup !== undefined) return backupLines(wish.backup);
  const about =
    "Fill this in, to back up all volumes. If their data may be lost, write backup: false.";
  return lacksBackup(wish) ? [about, ...backupLines()].map((line) => `// ${line}`) : [];
}

function clusterOf(wish: Wish): string {
  const nodes = nodesOf(wish);
  const voters = votersAmong(nodes);
  // Other machines cannot reach the addresses of local nodes.
  const trust = wish.isCompose && !hasServers(wish) ? ", trustedNetwork: true" : "";
  const [first, backup] = [`voters: ${voters}${trust}`, backupOf(wish)];
  const props =
    backup.length === 0 ? ` ${first} ` : `\n  ${[`${first},`, ...backup].join("\n  ")}\n`;
  return `// ${survival(voters)}
const cluster = new Cluster(stack, ${JSON.stringify(wish.name)}, {${props}});
${wish.cloud ? serversOf(wish.cloud) : nodeListOf(wish)}
${wish.isCompose ? "addServices(cluster);\n" : webOf(wish, nodes)}`;
}

function nodeListOf(wish: Wish): string {
  return `// The numbers name the nodes. When you take a host out, leave the others their numbers.
cluster.addNodes("node", {
${hostsOf(wish)
  .map((host, index) => `  ${index + 1}: ${host},${doubtOn(wish.machines[index])}\n`)
  .join("")}});
`;
}

function doubtOn(machine: Machine | undefined): string {
  return machine?.isConfirmed === false ? " // Not checked: behind NAT, set `address`." : "";
}

function webOf({ app, domain }: Wish, nodes: number): string {
  const props = [
    ...(app ? propsOf(app, nodes) : nginxProps),
    ...(domain === undefined ? [] : [`  domains: ["${domain}"],`]),
  ];
  return `${domain === undefined ? "" : balancer}// Other services find it as web.service.consul.
cluster.addService("web", {
${props.join("\n")}
});
`;
}

const balancer = `// Point the domains at the nodes. The cluster then gets their certificates from Let's Encrypt.
cluster.addLoadBalancer("front");

`;

const nginxProps = ['  image: "nginx:stable",', "  port: 80,", "  instances: 3,"];

function propsOf(app: OwnApp, nodes: number): string[] {
  const { folder, kept, scratch } = app;
  const mounts = keepingMounts("web", kept).map((mount) => `    ${mount},`);
  return [
    `  image: Image.build(${JSON.stringify(folder)}),`,
    portsOf(app),
    // A volume has one writer.
    ...(kept.length > 0
      ? ["  volumes: [", ...mounts, "  ],"]
      : [`  instances: ${Math.min(3, nodes)},`]),
    ...(scratch.length > 0
      ? [`  scratch: [${scratch.map((path) => JSON.stringify(path)).join(", ")}],`]
      : []),
  ];
}

export function hasTcpPort({ ports }: OwnApp): boolean {
  return ports[0]?.protocol === "tcp";
}

function portsOf(app: OwnApp): string {
  const [first, second] = app.ports;
  if (first === undefined)
    return "  // The Dockerfile names no port by EXPOSE. If the app listens on one, add it: port: 8080";
  if (second === undefined && hasTcpPort(app)) return `  port: ${first.port},`;
  const lines = app.ports.map(({ port, protocol }, index) => {
    const name = index === 0 ? "main" : `${protocol}-${port}`;
    return `    { name: "${name}", port: ${port}${protocol === "udp" ? ', protocol: "udp"' : ""} },\n`;
  });
  return `  ports: [\n${lines.join("")}  ],`;
}

function survival(voters: number): string {
  if (voters === 1) return "One node is the master: while it is down, nothing is restarted.";
  const spare = (voters - 1) / 2;
  return `${voters} nodes elect the master: ${spare} of them may fail.`;
}

/** Leaves out addresses that another cluster uses. */
function localHosts(wish: Wish): string[] {
  return freeAddresses(wish)
    .slice(0, localNodes)
    .map((one) => `Host.local({ address: "${one}" })`);
}

function localAddress(index: number): string {
  return `10.207.${index + 1}.1`;
}

function freeAddresses({ taken }: Wish): string[] {
  const all = Array.from({ length: 254 }, (_, index) => localAddress(index));
  return all.filter((one) => !taken.includes(one));
}

/** The console at the first node of the generated program; undefined: it may need a tunnel. */
export function consoleOf(wish: Wish): string | undefined {
  const [first] = wish.machines;
  if (wish.cloud || (first && !isInOwnNetwork(first))) return undefined;
  const address = first?.address ?? freeAddresses(wish)[0] ?? localAddress(0);
  return `https://${address}:${defaultPorts.api}${consolePaths.page}`;
}

function isInOwnNetwork({ address, dialed, jump }: Machine): boolean {
  return address === dialed && jump === undefined && isPrivateAddress(address);
}

function hostsOf(wish: Wish): string[] {
  return wish.machines.length === 0 ? localHosts(wish) : wish.machines.map(hostOf);
}

/** A node's host in the program's syntax. */
export function hostOf(machine: Machine): string {
  const { host, user, address, jump } = machine;
  const options = [
    ...(address === host ? [] : [`address: ${JSON.stringify(address)}`]),
    ...(user === "root" ? [] : ["sudo: true"]),
    ...(jump === undefined ? [] : [`jump: ${JSON.stringify(jump)}`]),
  ];
  const way = options.length === 0 ? "" : `, { ${options.join(", ")} }`;
  return `Host.ssh(${JSON.stringify(`${user}@${serverOf(machine)}`)}${way})`;
}

export function serverOf({ host, port }: Machine): string {
  return port === 22 ? host : `${host}:${port}`;
}
