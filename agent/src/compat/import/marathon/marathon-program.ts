/** Writes TypeScript that adds Marathon's apps to a cluster. */
import { posix } from "node:path";
import { InvalidDefinition } from "../../marathon/definition";
import type { Finding } from "../../marathon/findings";
import { serviceNameOf } from "../../marathon/names";
import {
  call,
  type Expression,
  type Fields,
  filled,
  method,
  noted,
  size,
  type Value,
} from "../../../contract/text/typescript";
import { balancerLimits } from "../../../model/task/limits";
import { sandboxDirectory, secretsDirectory } from "../../../model/task/provision";
import { UsageError } from "../../../cli/usage-error";
import { maskedCommand } from "../masked-command";
import { type Imported, Program } from "../program";
import { type Claim, renamedRemark, stableNames } from "../unique-names";
import { ignored, imageFor, importApps, type ImportedApp, type ImportedApps } from "./apps";
import {
  Balancers,
  isBalancerLabel,
  type Listener,
  privateNetworks,
  type Route,
} from "./balancers";
import { fetchedFiles, isRegistryLogin } from "./fetched-files";
import { hostPathsOf } from "./host-paths";
import { linksAmong } from "./links";
import { looksLikeTemplate, Placeholders } from "./placeholders";
import { withPublicPorts } from "./public-ports";
import {
  checkFields,
  containerFields,
  networkFields,
  policyFields,
  resourceFields,
} from "./service-fields";
import type { Source } from "./source";

/** Throws UsageError if Marathon would refuse the document, or if no app is left. */
export function marathonProgram({ name, json }: Source): Imported {
  const found = appsOf({ name, json });
  const imported = new AppWriter(found).write();
  if (found.apps.length > 0) return imported;
  const why =
    imported.summary.map((line) => line.replace(/^TODO /, "")).join("; ") ||
    "it must hold an app, a list of apps or a group";
  throw new UsageError(`${name} has no app to import: ${why}`);
}

function appsOf({ name, json }: Source): ImportedApps {
  try {
    return importApps(json);
  } catch (cause) {
    if (!(cause instanceof InvalidDefinition)) throw cause;
    const advice = looksLikeTemplate(cause.message)
      ? ". The file is a template: fill in its ids, for example with envsubst, and import the result"
      : "";
    throw new UsageError(`${name}: ${cause.message.replace(/^: /, "")}${advice}`, { cause });
  }
}

/** The prop above which a comment on a key of the app belongs. The others come last. */
const places: readonly (readonly [RegExp, string])[] = [
  [/^container\.docker\.image/, "image"],
  [/^(?:cmd|args|executor)/, "command"],
  [/^(?:cpus|resourceLimits)/, "cpus"],
  [/^(?:mem|disk)/, "memory"],
  [/^(?:networks|ipAddress|container\.docker\.network)/, "network"],
  [/^port|portMappings/, "ports"],
  [/^(?:env|secrets)/, "env"],
  [/^labels/, "labels"],
  [/^(?:healthChecks|check)/, "health"],
  [/^readinessChecks/, "readiness"],
  [/^(?:constraints|acceptedResourceRoles|role)/, "constraints"],
  [/^(?:upgradeStrategy|killSelection)/, "update"],
  [/^(?:container\.volumes|residency)/, "volumes"],
  [/^(?:fetch|uris|storeUrls)/, "artifacts"],
  [/^dependencies/, "dependsOn"],
  [/^container/, "container"],
];

/** It leaves room in a DNS label for the suffixes of volumes. */
const longestName = 40;
const defaultVolumeMiB = 16 * 1024;
const { listeners: mostListeners, rules: mostRules } = balancerLimits;

class AppWriter {
  private readonly program = new Program("addApps");
  private readonly placeholders = new Placeholders(this.program);
  private readonly variables = new Map<string, Expression>();
  private readonly constants = new Map<string, Expression>();
  private readonly names: Set<string>;
  private readonly volumeNames: ReadonlyMap<string, string>;
  private readonly balancers: Balancers;
  private readonly linksOf: ReturnType<typeof linksAmong>;

  constructor(private readonly found: ImportedApps) {
    this.names = new Set(found.apps.map(({ service }) => service.name));
    const claims = found.apps.flatMap((app) =>
      app.volumes.map(({ name, target }) => volumeClaim(app, name, target)),
    );
    this.volumeNames = stableNames(claims, longestName);
    this.balancers = new Balancers(found.apps);
    this.linksOf = linksAmong(found.apps);
  }

  write(): Imported {
    const { apps, leftOut, replaced, groups } = this.found;
    // A command may hold the password of an app that comes later.
    for (const { service } of apps) this.program.environment(service.name, service.env ?? {});
    for (const app of apps) this.addService(app);
    for (const [group, listeners] of this.balancers.groups) this.addBalancer(group, listeners);
    for (const { id, unknown } of groups)
      for (const key of unknown) this.program.remark(id, `${key}: ${ignored}`);
    for (const id of replaced) {
      const text = this.program.remark(id, "load balancers take the place of marathon-lb");
      this.program.add(id, undefined, [`${id}: ${text}`]);
    }
    for (const [id, why] of leftOut) this.program.leaveOut(id, why);
    return this.program.print();
  }

  private addService(original: ImportedApp): void {
    const linked = this.linksOf(original);
    const imported = { ...original, service: linked.service };
    const { app, service } = imported;
    const { name } = service;
    const fetched = fetchedFiles(app);
    const hostPaths = hostPathsOf(imported);
    const findings = [
      ...imported.findings.filter(({ topic }) => !topic),
      ...fetched.findings,
      ...linked.findings,
      ...hostPaths.findings,
      ...this.balancers.add(imported),
    ];
    const opened = withPublicPorts(imported, this.balancers);
    findings.push(...opened.findings);
    const labels = Object.entries(service.containerLabels ?? {}).filter(
      ([key]) => !isBalancerLabel(key),
    );
    const links = [...linked.links].map(([host, target]) => [host, this.linkTo(target)] as const);
    const fields = {
      image: this.imageOf(imported),
      pull: service.provision?.pull,
      command: this.commandOf(imported, fetched.prelude),
      ...resourceFields(service),
      ...networkFields(opened.service),
      links: filled(Object.fromEntries(links)),
      ...this.environmentOf(imported, findings),
      labels: filled(this.program.maskedFields(name, Object.fromEntries(labels))),
      volumes: filled(this.volumesOf(imported, findings)),
      artifacts: filled(
        fetched.artifacts.map((one) => ({
          ...one,
          url: this.program.masked(name, one.url, "fetch"),
        })),
      ),
      ...checkFields(imported, this.program),
      ...policyFields(service, hostPaths.pin),
      container: containerFields(service, this.program),
      dependsOn: filled(this.dependenciesOf(imported, findings)),
    };
    const renamed = `another app has the name '${serviceNameOf(app.id)}', so this one is '${name}'`;
    const comments = name === serviceNameOf(app.id) ? [] : [this.program.remark(app.id, renamed)];
    const props = this.withComments(app.id, this.placeholders.fill(app, fields), findings);
    const added = call("cluster.addService", name, props);
    this.variables.set(app.id, this.program.add(name, added, comments));
  }

  private commandOf({ service }: ImportedApp, prelude: string): Value {
    const place = { program: this.program, owner: service.name, key: "command" };
    const words = service.command?.map((word) => prelude + word);
    return words && maskedCommand(place, words, service.container?.entrypoint);
  }

  private withComments(id: string, fields: Fields, findings: readonly Finding[]): Fields {
    const commented = { ...fields };
    // Keys with the same reason share a comment.
    const alike = new Map<string, { readonly first: Finding; readonly paths: Set<string> }>();
    for (const one of findings) {
      const key = `${placeOf(one)} ${one.kind} ${one.why}`;
      const { first = one, paths = new Set<string>() } = alike.get(key) ?? {};
      alike.set(key, { first, paths: paths.add(one.path) });
    }
    for (const { first, paths } of alike.values()) {
      const keys = [...paths].join(", ");
      const text = `${["refused", "unmet"].includes(first.kind) ? "TODO " : ""}${keys}: ${first.why}`;
      const place = placeOf(first);
      commented[place] = noted(commented[place], this.program.remark(id, text));
    }
    return commented;
  }

  /** A name, unlike a variable, may lead to a service that is declared later. */
  private linkTo(target: ImportedApp | string): Value {
    if (typeof target === "string") return target;
    return this.variables.get(target.app.id) ?? target.service.name;
  }

  private constant(name: string, value: Value, about: string): Expression {
    const known = this.constants.get(name) ?? this.program.constant(name, value, about);
    this.constants.set(name, known);
    return known;
  }

  private imageOf({ app, service }: ImportedApp): Value {
    if (app.container?.docker) return service.image;
    const { name, image } = imageFor(app);
    const todo = `TODO it has no image: check that ${image} has all that it calls`;
    const about =
      "These apps ran with the files of Mesos' agents. Name an image that has what they call.";
    return noted(this.constant(`${name} image`, image, about), this.program.remark(app.id, todo));
  }

  /** An image may read the app's id. It gets Marathon's other variables if the app names them. */
  private environmentOf(imported: ImportedApp, findings: Finding[]): Fields {
    const { app, service, variables } = imported;
    const { name, env: own = {}, command, health, readiness } = service;
    const words = new Set(
      JSON.stringify([command, own, health, readiness]).match(/(?:MARATHON|MESOS)_\w+/g),
    );
    words.add("MARATHON_APP_ID");
    if (app.fetch.length > 0) words.add("MESOS_SANDBOX");
    const named = Object.entries({ ...variables, MESOS_SANDBOX: sandboxDirectory }).filter(
      ([key]) => words.has(key),
    );
    const { env, secretEnv } = this.program.environment(name, {
      ...own,
      ...Object.fromEntries(named),
    });
    return { env, ...this.secretsOf(imported, secretEnv, findings) };
  }

  private secretsOf(
    { app, service, secrets }: ImportedApp,
    secretEnv: Fields | undefined,
    findings: Finding[],
  ): Fields {
    const { name } = service;
    const stored: [string, Value][] = [];
    const files: [string, Value][] = [];
    const login = (part: string): Expression =>
      this.program.secret(
        `registry ${part}`,
        `the ${part} for the registry of ${service.image}`,
        `\0${service.image.split("/", 1).join("")} ${part}`,
      );
    let registryAuth: Value = app.fetch.some(isRegistryLogin)
      ? { username: login("user"), password: login("password") }
      : undefined;
    for (const { source, variable, path, isPullConfig, name: secret } of secrets) {
      const variableOf = (part: string): Expression =>
        this.program.secret(
          part === "" ? `${name} ${variable ?? `${secret} file`}` : `${source} ${part}`,
          `the ${part || "value"} in the secret ${source}`,
          `\0${source} ${part}`,
        );
      if (isPullConfig)
        registryAuth = { username: variableOf("user"), password: variableOf("password") };
      if (variable !== undefined) stored.push([variable, variableOf("")]);
      if (path === undefined) continue;
      const file = secret.replace(/^[.-]|[^\w.-]/g, "_").slice(0, 64);
      files.push([file, variableOf("")]);
      const now = posix.join(secretsDirectory, file);
      if (now !== path)
        findings.push({
          path: `secrets.${secret}`,
          why: `the file is ${now}, not ${path}`,
          kind: "refused",
        });
    }
    return {
      secretEnv: filled({ ...secretEnv, ...Object.fromEntries(stored) }),
      secrets: filled(Object.fromEntries(files)),
      registryAuth,
    };
  }

  /** Marathon gives each instance a persistent volume of its own, as Covey's members are. */
  private volumesOf(imported: ImportedApp, findings: Finding[]): Value[] {
    const { app, volumes } = imported;
    return volumes.map(({ name: own, target, sizeMiB, readOnly }) => {
      const { id, plain } = volumeClaim(imported, own, target);
      const name = this.volumeNames.get(id) ?? "";
      if (name !== plain)
        findings.push({ path: "container.volumes", why: renamedRemark(plain), kind: "unmet" });
      const guess = sizeMiB === undefined ? ", and its size is a guess" : "";
      const why = `volume '${name}' starts empty${guess}: copy the data of '${own}' with 'covey volumes import'`;
      findings.push({ path: "container.volumes", why, kind: "unmet" });
      const props = {
        size: size(Math.ceil(sizeMiB ?? defaultVolumeMiB)),
        members: app.instances > 1 ? app.instances : undefined,
      };
      const volume = this.program.addVolume(name, name, props);
      return method(volume, "at", target, readOnly ? { readOnly } : undefined);
    });
  }

  private dependenciesOf({ after, missing }: ImportedApp, findings: Finding[]): Value[] {
    const absent = [...missing, ...after.filter((id) => !this.variables.has(id))];
    if (absent.length > 0)
      findings.push({
        path: "dependencies",
        why: `the deploy does not wait for ${absent.join(", ")}, which this program lacks: deploy that first, or add dependsOn`,
        kind: "unmet",
      });
    return after.map((id) => this.variables.get(id));
  }

  private addBalancer(group: string, listeners: ReadonlyMap<number, Listener>): void {
    const word = group.toLowerCase().replace(/[^a-z\d]+/g, "-");
    const sorted = [...listeners.values()].sort((a, b) => a.port - b.port);
    for (let first = 0; first < sorted.length; first += mostListeners) {
      const name = freeName(`lb-${word}`, this.names);
      const own = sorted.slice(first, first + mostListeners);
      const ports = own.map(({ port }) => port).join(", ");
      this.program.remark(name, `this load balancer listens on ${ports}`);
      const why = `TODO a listener has at most ${mostRules} rules: move some to another load balancer`;
      const isFull = own.some(({ rules }) => rules.length > mostRules);
      const props = { listeners: own.map((listener) => this.listenerOf(listener)) };
      const comments = isFull ? [this.program.remark(name, why)] : [];
      this.program.add(name, call("cluster.addLoadBalancer", name, props), comments);
    }
  }

  private listenerOf({ port, mode, only, rules, balance, sticky }: Listener): Fields {
    // The first rule that matches decides.
    const rank = ({ host = "", path = "" }: Route): number =>
      path.length - (host.startsWith("*") ? 1e6 : 0);
    const sorted = rules.toSorted((a, b) => rank(b) - rank(a));
    return {
      port,
      mode: mode === "tcp" ? mode : undefined,
      ...(only && this.targetOf(only)),
      balance,
      sticky,
      rules: filled(
        sorted.map((rule) => ({ host: rule.host, path: rule.path, ...this.targetOf(rule) })),
      ),
    };
  }

  private targetOf({ app: { app, service }, index, allow }: Route): Fields {
    const about = "Clients that may use the ports that marathon-lb did not publish.";
    return {
      service:
        index === 0
          ? this.variables.get(app.id)
          : `${service.name}--${service.ports?.[index]?.name}`,
      allow: allow === privateNetworks ? this.constant("private networks", allow, about) : allow,
    };
  }
}

function placeOf({ path }: Finding): string {
  return places.find(([keys]) => keys.test(path))?.[1] ?? "others";
}

function volumeClaim({ app, service }: ImportedApp, own: string, target: string): Claim {
  const word = own.toLowerCase().replace(/[^a-z\d]+/g, "-");
  const plain = labelOf(word.includes(service.name) ? `${word}-data` : `${service.name}-${word}`);
  return { id: `${app.id} ${own} ${target}`, plain };
}

function labelOf(wanted: string): string {
  return wanted
    .replace(/^[^a-z]+/, "")
    .replace(/-+/g, "-")
    .slice(0, longestName)
    .replace(/-$/, "");
}

function freeName(wanted: string, taken: Set<string>): string {
  const plain = labelOf(wanted);
  let name = plain;
  for (let count = 2; taken.has(name); count++) name = `${plain}-${count}`;
  taken.add(name);
  return name;
}
