// Checks that each name in a service leads somewhere, as Compose does before it starts anything.
import type { Place, Project, Service } from "./model";
import { quoted, refusal } from "./refusal";
import { unsetIn } from "./text";

type Definitions = Pick<
  Project,
  "services" | "inactive" | "volumes" | "networks" | "secrets" | "configs"
>;

/** In the result, every dependency is a service of the project. */
export function checkReferences<T extends Definitions>(project: T): T {
  const services = new Map<string, Service>();
  for (const [name, service] of project.services) {
    if (!service.image && !service.build && !service.places.has("provider")) {
      throw refusal(
        service.at,
        `the service ${quoted(name)} has neither image nor build: add one, or name the file that this one overrides before it`,
      );
    }
    checkDefinitions(service, project);
    services.set(name, withoutAbsentDependencies(service, project));
  }
  checkForCircles(services);
  return { ...project, services };
}

function checkDefinitions(service: Service, project: Definitions): void {
  const check = (
    section: "volumes" | "networks" | "secrets" | "configs",
    name: string,
    at: Place,
  ) => {
    if (project[section].has(name)) return;
    throw refusal(
      at,
      `the service ${quoted(service.name)} uses ${quoted(name)}, which the top-level key "${section}" does not have: add it there`,
    );
  };
  for (const { type, source, at } of service.volumes) {
    if (type === "volume" && source && unsetIn(source).length === 0)
      check("volumes", source.text, at);
  }
  for (const name of service.networks.keys()) {
    if (name !== "default") check("networks", name, service.places.get("networks") ?? service.at);
  }
  for (const { source, at } of service.secrets) check("secrets", source, at);
  for (const { source, at } of service.configs) check("configs", source, at);
}

function withoutAbsentDependencies(service: Service, { services, inactive }: Definitions): Service {
  const dependsOn = new Map(service.dependsOn);
  const other = [...service.other];
  for (const [name, { required, condition, at }] of service.dependsOn) {
    if (services.has(name)) continue;
    const [profile] = inactive.get(name)?.profiles ?? [];
    if (required) {
      const why =
        profile === undefined
          ? "which the project does not have: correct the name"
          : `whose profile is not active: add --profile ${quoted(profile)}`;
      throw refusal(at, `the service ${quoted(service.name)} depends on ${quoted(name)}, ${why}`);
    }
    dependsOn.delete(name);
    other.push({
      key: `depends_on.${name}`,
      value: condition,
      at,
      why: "that service is optional and not active",
    });
  }
  return { ...service, dependsOn, other };
}

/** The search keeps its own stack, because a chain may be as long as the project. */
function checkForCircles(services: ReadonlyMap<string, Service>): void {
  const seen = new Set<string>();
  const open = new Set<string>();
  const stack: { name: string; rest: Iterator<[string, { at: Place }], undefined> }[] = [];
  const enter = (name: string) => {
    const service = services.get(name);
    if (service === undefined || seen.has(name)) return;
    seen.add(name);
    open.add(name);
    stack.push({ name, rest: service.dependsOn.entries() });
  };
  for (const start of services.keys()) {
    enter(start);
    for (let top = stack.at(-1); top; top = stack.at(-1)) {
      const next = top.rest.next().value;
      if (next === undefined) {
        open.delete(top.name);
        stack.pop();
      } else if (open.has(next[0])) {
        const circle = [...open].slice([...open].indexOf(next[0]));
        throw refusal(
          next[1].at,
          `services depend on each other in a circle (${[...circle, next[0]].map(quoted).join(" -> ")}): remove one step`,
        );
      } else enter(next[0]);
    }
  }
}
