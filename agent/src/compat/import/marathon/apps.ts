/** Decides which apps of a document become services, and under which names. */
import type { AppDefinition } from "../../marathon/definition";
import type { Finding } from "../../marathon/findings";
import { flatten } from "../../marathon/groups";
import { serviceNameOf } from "../../marathon/names";
import { toService, type Translation } from "../../marathon/to-service";
import { serviceSchema } from "../../../contract/index";
import { unkeptIn } from "../unkept";
import { addressPattern, whatNodesNeed } from "./addresses";
import { hasOtherTemplate } from "./placeholders";

export interface ImportedApp extends Translation {
  readonly app: AppDefinition;
  /** The ids of the apps that it waits for. */
  readonly after: readonly string[];
  /** Its dependencies that name nothing in the document. */
  readonly missing: readonly string[];
}

export interface ImportedApps {
  /** Each after the apps that it waits for. */
  readonly apps: readonly ImportedApp[];
  /** Ids with the reason. */
  readonly leftOut: readonly (readonly [string, string])[];
  /** The ids of marathon-lb's own apps, if nothing of them is lost. */
  readonly replaced: readonly string[];
  /** Paths of unknown keys, by the id of their group. */
  readonly groups: readonly { readonly id: string; readonly unknown: readonly string[] }[];
}

export const ignored = "Marathon has no such key, and ignored it";

const podReason =
  "it is a pod, and Covey has no containers that share a network and a life cycle: write a service for each container, with links between them";

/** Throws InvalidDefinition. */
export function importApps(json: unknown): ImportedApps {
  const { apps: all, pods, groups } = flatten(json);
  const leftOut = pods.map((id) => [id, podReason] as readonly [string, string]);
  const nameOf = distinctNames(all.map(({ app }) => app.id));
  const replaced: string[] = [];
  const apps = all.flatMap(({ posted, app: given, after, missing }) => {
    const app = withCheckedPortsFixed(given);
    if (/(?:^|\/)marathon-lb(?::|@|$)/.test(app.container?.docker?.image ?? "")) {
      if (/HAPROXY_SSL_CERT|--ssl-certs/.test(JSON.stringify(posted)))
        leftOut.push([
          app.id,
          "it is marathon-lb with a certificate: set https on the load balancer",
        ]);
      else replaced.push(app.id);
      return [];
    }
    const made = toService(app, { commandImage: imageFor(app).image });
    const service = { ...made.service, name: nameOf.get(app.id) ?? "" };
    const [issue] = serviceSchema.safeParse(service).error?.issues ?? [];
    const unkept = new Map(unkeptIn(posted).map(({ path, why }) => [path, why]));
    const findings = [
      ...made.findings.filter(({ path }) => !unkept.has(path)).map((one) => sharpened(one, app)),
      ...Array.from(unkept, ([path, why]): Finding => ({ path, why, kind: "unmet" })),
      ...attributes(made),
      ...portLabels(app),
      ...placeholders(app),
    ];
    if (!issue) return [{ ...made, findings, service, app, after, missing }];
    leftOut.push([app.id, `its service's ${issue.path.join(".")} ${issue.message}`]);
    return [];
  });
  return { apps, leftOut, replaced, groups };
}

/**
 * On the host's network, a check of a port's number shows that the program listens there itself. It
 * ignores the port that Mesos draws, although the app lacks `requirePorts`.
 */
function withCheckedPortsFixed(app: AppDefinition): AppDefinition {
  if (app.network !== "host") return app;
  const checked = new Set(app.healthChecks.map(({ port }) => port));
  const ports = app.ports.map((one) =>
    one.servicePort > 0 && checked.has(one.servicePort)
      ? { ...one, containerPort: one.servicePort, hostPort: one.servicePort }
      : one,
  );
  return { ...app, ports };
}

/** The API refuses unknown keys, and cannot compare a host's name with addresses. A program differs. */
function sharpened(finding: Finding, { constraints, unknown }: AppDefinition): Finding {
  if (unknown.includes(finding.path)) return { ...finding, kind: "harmless", why: ignored };
  const [, index] = /^constraints\[(\d+)\]$/.exec(finding.path) ?? [];
  const [field = "", operator = "", value = ""] = constraints[Number(index)] ?? [];
  if (!/^@?hostname$/.test(field) || finding.kind === "refused") return finding;
  if (addressPattern(operator, value) !== undefined)
    return { ...finding, why: `it is compared with the addresses of the cluster's nodes` };
  return { ...finding, kind: "refused", why: `write the node's name in place of ${value}` };
}

function attributes({ service: { constraints = [] } }: Translation): Finding[] {
  return constraints
    .filter(({ attribute }) => attribute !== "node")
    .flatMap((one) => whatNodesNeed(one) ?? [])
    .map((why) => ({ path: "constraints", why, kind: "unmet" }));
}

function placeholders({ container }: AppDefinition): Finding[] {
  if (!hasOtherTemplate(container?.docker?.image ?? "")) return [];
  const why = "it has a template, which nothing replaces: write the image's name";
  return [{ path: "container.docker.image", why, kind: "refused" }];
}

/** The translation reports VIPs. Marathon's API keeps the other labels, but a program cannot. */
function portLabels({ ports }: AppDefinition): Finding[] {
  return ports.flatMap(({ path, labels }) =>
    Object.keys(labels)
      .filter((name) => !/^VIP_?\d+$/.test(name))
      .map((name) => ({
        path: `${path}.labels.${name}`,
        why: "ports have no labels",
        kind: "harmless" as const,
      })),
  );
}

/** `/a/b` and `/a-b` stay two. The order of the file does not decide which one gets the number. */
function distinctNames(ids: readonly string[]): ReadonlyMap<string, string> {
  const plain = new Set(ids.map(serviceNameOf));
  const taken = new Set<string>();
  const named = ids.toSorted().map((id) => {
    const wanted = serviceNameOf(id);
    let name = wanted;
    for (let count = 2; taken.has(name) || (name !== wanted && plain.has(name)); count++)
      name = `${wanted.slice(0, 56).replace(/-+$/, "")}-${count}`;
    taken.add(name);
    return [id, name] as const;
  });
  return new Map(named);
}

interface CommandImage {
  /** Names the program's constant. */
  readonly name: string;
  readonly image: string;
}

const interpreters: readonly (CommandImage & { readonly calls: RegExp })[] = [
  { name: "python2", image: "python:2.7", calls: /python2|python -m SimpleHTTPServer/ },
  { name: "python", image: "python:3", calls: /python[\d.]*|pip3?/ },
  { name: "java", image: "eclipse-temurin:8", calls: /java|-D\w+\.[\w.]+=\S*/ },
  { name: "node", image: "node:26", calls: /node|npm/ },
  { name: "ruby", image: "ruby:3", calls: /ruby|bundle/ },
].map((one) => ({
  ...one,
  calls: new RegExp(`(?:^|[\\s;&|(]|/bin/)(?:${one.calls.source})(?:\\s|$)`),
}));

/** An app without an image ran with the programs of Mesos' agents. Its command says which. */
export function imageFor({ cmd = "", args = [] }: AppDefinition): CommandImage {
  const command = [cmd, ...args].join(" ");
  return (
    interpreters.find(({ calls }) => calls.test(command)) ?? { name: "command", image: "debian:12" }
  );
}
