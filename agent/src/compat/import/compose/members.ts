import type { Member } from "./member";
import type { Context } from "./context";
import { runsStore } from "./known-images";
import type { Project, Service } from "./load/model";
import { labelOf, type Labels } from "./names";
import { Notes } from "./notes";

const setsUp =
  /(?:^|[_.-])(?:init|migrat(?:e|ions?|or)|setup|seed|bootstrap)(?:$|[_.-]|container)/i;

/** Databases first, then the order of the file, but each service after those that it depends on. */
export function membersOf({ project, program }: Context, labels: Labels): Member[] {
  const all = [...project.services.values()];
  // A name that is valid as it is must not go to another service.
  const isValid = ({ name }: Service): number => Number(labelOf(name) === name);
  const names = new Map(
    all.toSorted((a, b) => isValid(b) - isValid(a)).map((one) => [one, labels.take(one.name)]),
  );
  const awaited = new Set(
    all.flatMap(({ dependsOn }) =>
      [...dependsOn]
        .filter(([, { condition }]) => condition === "service_completed_successfully")
        .map(([name]) => name),
    ),
  );
  return inOrder(project).map((service) => {
    const notes = new Notes(program, service.name);
    const isCertain = awaited.has(service.name) || service.deploy.mode?.endsWith("-job") === true;
    const isJob = isCertain || seemsToEnd(service);
    if (isJob && !isCertain)
      notes.add(
        "restart",
        "it seems to run once, so it is a job; if it keeps running, use addService",
      );
    return { service, label: names.get(service) ?? "", isJob, notes };
  });
}

function seemsToEnd(service: Service): boolean {
  const { name, ports, expose, healthcheck, command, entrypoint, deploy } = service;
  if (ports.length + expose.length > 0 || healthcheck?.test) return false;
  const restart = deploy.restartCondition ?? service.restart ?? "";
  if (["always", "unless-stopped", "any"].includes(restart)) return false;
  return setsUp.test(name) || (["no", "none"].includes(restart) && !!(command ?? entrypoint));
}

/** The loader has refused cycles. */
function inOrder({ services }: Project): Service[] {
  const done = new Set<Service>();
  const visit = (service: Service | undefined): void => {
    if (!service || done.has(service)) return;
    for (const other of service.dependsOn.keys()) visit(services.get(other));
    done.add(service);
  };
  const all = [...services.values()];
  for (const service of [...all.filter(runsStore), ...all]) visit(service);
  return [...done];
}
