import { placeOf } from "../../contract";
import { live } from "../../live/cluster";
import { areas, links } from "../../route/links";
import { knownRuns } from "../jobs/standing";
import { mayOpenTerminal } from "../tasks/task-links";
import type { Place } from "./rank";

/** Every page that the console has for this cluster. */
export function allPlaces(): Place[] {
  const services = live.services.list.value.map(({ spec }) => spec);
  const jobs = live.jobs.list.value;
  const tasks = [...live.tasks.values()];
  const named = (kind: "job" | "volume" | "role", label: string): Place => ({
    kind,
    label,
    href: links[kind](label),
  });
  return [
    ...areas.map((area) => ({ ...area, kind: "view" })),
    ...services.map(({ name, image }) => ({
      kind: "service",
      label: name,
      href: links.service(name),
      keywords: `${image} why`,
    })),
    ...live.domains.list.value.map((domain) => ({
      kind: "domain",
      label: placeOf(domain),
      href: links.service(domain.service),
      keywords: domain.url ?? "",
    })),
    ...jobs.map(({ spec }) => named("job", spec.name)),
    ...live.volumes.list.value.map(({ spec }) => named("volume", spec.name)),
    ...live.nodes.list.value.map(({ name, address }) => ({
      kind: "node",
      label: name,
      href: links.node(name),
      keywords: address,
    })),
    ...live.roles.list.value.map(({ name }) => named("role", name)),
    ...services.flatMap(({ name }) =>
      (["logs", "history", "change"] as const).map((tab) => ({
        kind: "service",
        label: `${name} ${tab}`,
        href: links.service(name, tab),
      })),
    ),
    ...jobs.flatMap((job) =>
      knownRuns(job).map(({ id, state }) => ({
        kind: "run",
        label: `${job.spec.name} ${id}`,
        href: links.run(job.spec.name, id),
        keywords: state,
      })),
    ),
    ...tasks.map(({ id, node }) => ({
      kind: "task",
      label: id,
      href: links.task(id),
      keywords: node,
    })),
    ...tasks.filter(mayOpenTerminal).map(({ id }) => ({
      kind: "task",
      label: `${id} terminal`,
      href: links.terminal(id),
    })),
  ];
}
