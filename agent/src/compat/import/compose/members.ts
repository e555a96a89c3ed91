import type { Context } from "./context";
import type { Images } from "./images";
import { runsStore } from "./known-images";
import { lifetimeOf, restartOf } from "./lifetime";
import type { Dependency, Project, Service } from "./load/model";
import type { Member } from "./member";
import type { Labels } from "./names";
import { mentionsOf } from "./network/mentions";
import { Notes } from "./notes";

export function membersOf(context: Context, labels: Labels, images: Images): Member[] {
  const { project, program } = context;
  const all = [...project.services.values()].map((service) => ({
    service,
    mentions: mentionsOf(context, service, images),
  }));
  const called = new Set(
    all.flatMap(({ mentions }) => [...mentions].filter(([, { size }]) => size).map(([one]) => one)),
  );
  // A base that only carries an anchor has the app's image and ports, but not its command.
  const commanded = new Set(all.map(({ service }) => service.command && service.image?.text));
  const completing = awaited(project, "service_completed_successfully");
  const healthy = awaited(project, "service_healthy");
  const members = all.map(({ service, mentions }) => {
    const { name, containerName = name, deploy } = service;
    const notes = new Notes(program, name);
    const isCertain = completing.has(name) || deploy.mode?.endsWith("-job") === true;
    const isCalled = called.has(name) || called.has(containerName) || runsStore(service);
    const mayBeBase = !service.command && commanded.has(service.image?.text ?? "");
    const imageHasPorts = !mayBeBase && images.factsOf(service).ports.length > 0;
    const signs = { isCalled, imageHasPorts };
    const isJob = isCertain || runsOnce(service, lifetimeOf(service, signs), notes);
    const label = labels.of(name);
    return { service, label, isJob, isHealthAwaited: healthy.has(name), mentions, notes };
  });
  return inOrder(members);
}

function awaited({ services }: Project, wanted: Dependency["condition"]): Set<string> {
  const all = [...services.values()].flatMap(({ dependsOn }) => [...dependsOn]);
  return new Set(all.filter(([, { condition }]) => condition === wanted).map(([name]) => name));
}

function runsOnce(
  service: Service,
  lifetime: ReturnType<typeof lifetimeOf>,
  notes: Notes,
): boolean {
  if (lifetime === "stays") return false;
  const saysNo = ["no", "none"].includes(restartOf(service));
  if (lifetime === "ends") notes.add("restart", "it ends by itself, so it is a job");
  else if (saysNo) notes.todo("restart", "it is a job; if it keeps running, use addService");
  else
    notes.todo(
      "restart",
      "Covey restarts it whenever it exits; if it should run once, use addJob with runOnDeploy",
    );
  return lifetime === "ends" || saysNo;
}

/**
 * Databases first and jobs last, but each after those that it depends on. The loader has refused
 * cycles. The search keeps its own stack, because a chain may be as long as the project.
 */
function inOrder(members: readonly Member[]): Member[] {
  const byName = new Map(members.map((one) => [one.service.name, one]));
  const rankOf = ({ service, isJob }: Member): number => (isJob ? 2 : runsStore(service) ? 0 : 1);
  const stack = members.toSorted((a, b) => rankOf(a) - rankOf(b)).reverse();
  const [entered, done] = [new Set<Member>(), new Set<Member>()];
  for (let member = stack.pop(); member; member = stack.pop()) {
    if (entered.has(member)) done.add(member);
    else {
      const needed = [...member.service.dependsOn.keys()].flatMap((one) => byName.get(one) ?? []);
      entered.add(member);
      stack.push(member, ...needed.reverse());
    }
  }
  return [...done];
}
