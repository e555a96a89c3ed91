/** Turns a compose project into a program. */
import {
  call,
  type Expression,
  type Fields,
  filled,
  named,
} from "../../../contract/text/typescript";
import { taskLimits } from "../../../model/task/limits";
import { containerFields } from "./container";
import type { Member } from "./member";
import type { Context } from "./context";
import { environmentFields } from "./environment";
import { Images } from "./images";
import { membersOf } from "./members";
import { prefixOf, serviceLabels } from "./names";
import { Network } from "./network/network";
import { Notes } from "./notes";
import { Offers } from "./offers";
import { noteOtherKeys } from "./other-keys";
import { PublishedPorts } from "./network/published-ports";
import { RememberingProgram, type WithValues } from "./remembering-program";
import { countFields, readinessOf, resourceFields } from "./scheduling";
import { Storage } from "./storage/storage";
import { Texts } from "./texts";

interface Parts extends Context {
  readonly images: Images;
  readonly network: Network;
  readonly storage: Storage;
  readonly published: PublishedPorts;
  /** The variables of the services so far, by their names in the compose file. */
  readonly declared: ReadonlyMap<string, Expression>;
}

/** Without the network, the links would deploy and then refuse every connection. */
const networkCheck = `if (!cluster.hasNetwork)
    throw new Error("the imported links need 'network: true': set it, or import with --no-network")`;

/** @throws UsageError if the project cannot run as it is */
export function composeProgram(given: Omit<Context, "program" | "texts">): WithValues {
  const { project } = given;
  const program = new RememberingProgram("addServices", prefixOf(project.name));
  const context = { ...given, program, texts: new Texts(program) };
  const labels = serviceLabels(project);
  const images = new Images(context, labels);
  const members = membersOf(context, labels, images);
  // This finds all passwords first, so that none is printed where another service repeats it.
  const all = members.map((member) => {
    const comments = member.notes.take();
    const environment = member.notes.above(environmentFields(context, member));
    return { member, comments, environment };
  });
  const network = new Network(context, members, images);
  const withSecrets = all.filter(
    ({ environment }) => environment["secrets"] ?? environment["secretEnv"],
  );
  const storage = new Storage(
    context,
    members,
    images,
    new Set(withSecrets.map((one) => one.member)),
  );
  const published = new PublishedPorts(context);
  const declared = new Map<string, Expression>();
  const parts = { ...context, images, network, storage, published, declared };
  if (given.hasNetwork && network.hasLinks) {
    const about = "links carry every port, because the cluster has a network";
    program.remark(`project ${project.name}`, `ports: ${about}; otherwise use --no-network`);
    program.add("network", named(networkCheck));
  }
  if (members.some((one) => PublishedPorts.hasPrivate(one, network.portsOf(one)))) {
    const words = [`project '${project.name}'`, "has ports that Compose keeps private"];
    program.add("firewall", call("cluster.requireFirewall", ...words));
  }
  storage.declareVolumes();
  const offers = new Offers(program);
  for (const { member, comments, environment } of all) {
    const { label, isJob, service } = member;
    const add = isJob ? "cluster.addJob" : "cluster.addService";
    const value = call(add, label, propsOf(parts, member, environment));
    const offer = offers.commentsFor(member, environment["env"] as Fields | undefined);
    declared.set(service.name, program.add(service.name, value, [...comments, ...offer]));
  }
  published.addLoadBalancers(labels, declared);
  noteProject(context);
  return program.print();
}

function propsOf(parts: Parts, member: Member, environment: Fields): Fields {
  const { images, network, storage, published, declared } = parts;
  const { service, notes } = member;
  const ties = {
    sharesVolume: storage.sharesVolume(member),
    together: storage.together.get(member),
  };
  const container = (): Fields => ({
    ...containerFields(parts, member, storage.hasVolume(member)),
    aliases: filled(network.aliasesOf(member)),
    ...storage.containerFields(member),
    cpuHardLimit: service.limits.cpus ? true : undefined,
  });
  const ports = (): Fields => {
    network.noteUnknownPorts(member);
    network.noteCircularCheck(member);
    network.noteCallsToMachine(member);
    return { network: modeOf(member), ...published.fieldsOf(member, network.portsOf(member)) };
  };
  return {
    ...notes.above({ image: images.valueOf(member), pull: pullOf(member) }),
    ...notes.above({ command: commandOf(parts, member) }),
    ...notes.above(countFields(member, ties)),
    ...notes.above(ports()),
    ...notes.above(network.linkFields(member, declared)),
    ...environment,
    ...notes.above(storage.fieldsOf(member)),
    ...notes.above({ readiness: readinessOf(parts, member, network.portsOf(member)) }),
    ...notes.above({ labels: labelsOf(parts, member) }),
    ...resourceFields(service),
    ...notes.above({ container: filled(container()) }),
  };
}

function labelsOf({ texts }: Context, member: Member): Fields | undefined {
  const { labels } = member.service;
  if (labels.size > taskLimits.labels)
    member.notes.todo(
      "labels",
      `it has ${labels.size}, and a deploy refuses more than ${taskLimits.labels}: remove those that nothing reads`,
    );
  return filled(texts.fields(member, labels));
}

function commandOf({ texts }: Context, member: Member): Fields[string] {
  const { command = [], entrypoint } = member.service;
  const isCleared = entrypoint?.length === 0;
  if (isCleared && command.length === 0)
    member.notes.todo("entrypoint", "it cannot be empty: name the image's program in it");
  return filled(texts.words(member, "command", isCleared ? command.slice(1) : command));
}

function pullOf({ service: { pullPolicy = "missing" }, notes }: Member): string | undefined {
  if (pullPolicy === "always") return pullPolicy;
  if (!["missing", "if_not_present", "build"].includes(pullPolicy))
    notes.add("pull_policy", "a node pulls the image when it lacks it");
  return undefined;
}

function modeOf({ service: { networkMode = "bridge" }, notes }: Member): string | undefined {
  if (networkMode === "host") return networkMode;
  if (!["bridge", "default", "none"].includes(networkMode))
    notes.todo(
      "network_mode",
      `each container has a network of its own, in place of ${networkMode}`,
    );
  return undefined;
}

function noteProject(context: Context): void {
  const { project, program, docker, hasNetwork } = context;
  for (const [name, { profiles }] of project.inactive)
    program.remark(name, `profiles: left out without --profile ${profiles[0] ?? ""}`);
  const notes = new Notes(program, `project ${project.name}`);
  if (
    [...project.services.values()].some(
      ({ image, build }) => !build && !docker.image(image?.text ?? ""),
    )
  )
    notes.add(
      "images",
      `an import knows more ${hasNetwork ? "checks" : "ports"} and volumes while docker compose up runs`,
    );
  noteNetworks(context, notes);
  for (const { name, other } of [...project.secrets.values(), ...project.configs.values()])
    noteOtherKeys(
      notes,
      other.map((one) => ({ ...one, key: `${name}.${one.key}` })),
      "add",
    );
  noteOtherKeys(notes, project.other, "todo");
  const comments = notes.take();
  if (comments.length > 0) program.add("notes", undefined, comments);
}

function noteNetworks({ project, hasNetwork }: Context, notes: Notes): void {
  const apart = hasNetwork
    ? 'and isolation: "enforce" on the cluster keeps the other services apart'
    : "but do not keep services apart";
  if (project.networks.size > 1) notes.add("networks", `they decide who gets links, ${apart}`);
  for (const {
    name,
    external,
    driver = "bridge",
    driverOptions,
    other,
  } of project.networks.values()) {
    const key = `networks.${name}`;
    if (external) notes.todo(key, "it is external: add links to the services of other projects");
    if (!["bridge", "overlay"].includes(driver))
      notes.todo(key, `links take the place of ${driver}`);
    if (driverOptions.size > 0)
      notes.add(
        `${key}.driver_opts`,
        `they have no effect${hasNetwork ? "" : "; links are not encrypted"}`,
      );
    noteOtherKeys(
      notes,
      other.map((one) => ({ ...one, key: `${key}.${one.key}` })),
      "add",
    );
  }
}
