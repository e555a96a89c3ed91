/** The address of every view. Each can be sent to a colleague. */
import { consolePaths } from "../contract";

function pathTo(...segments: readonly string[]): string {
  return [consolePaths.page, ...segments.map(encodeURIComponent)].join("/");
}

export type ServiceTab = "logs" | "history" | "change";

/** A search in the logs. `name` is a service or a job. */
export type LogSearchFields = Partial<
  Readonly<Record<"grep" | "name" | "scope" | "since" | "until" | "context" | "ignoreCase", string>>
>;

export const links = {
  overview: pathTo(),
  problems: pathTo("problems"),
  nodes: pathTo("nodes"),
  services: pathTo("services"),
  domains: pathTo("domains"),
  jobs: pathTo("jobs"),
  volumes: pathTo("volumes"),
  whatIf: pathTo("what-if"),
  roles: pathTo("roles"),
  activity: pathTo("activity"),
  logs: (fields: LogSearchFields = {}): string => {
    const query = new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""));
    return query.size > 0 ? `${pathTo("logs")}?${query.toString()}` : pathTo("logs");
  },
  /** A list, limited to one scope. */
  scoped: (list: string, scope: string): string =>
    scope === "" ? list : `${list}?scope=${encodeURIComponent(scope)}`,
  node: (name: string): string => pathTo("nodes", name),
  service: (name: string, tab?: ServiceTab): string =>
    tab ? pathTo("services", name, tab) : pathTo("services", name),
  task: (id: string): string => pathTo("tasks", id),
  terminal: (id: string): string => pathTo("tasks", id, "terminal"),
  job: (name: string): string => pathTo("jobs", name),
  run: (job: string, id: string): string => pathTo("jobs", job, "runs", id),
  volume: (name: string): string => pathTo("volumes", name),
  role: (name: string): string => pathTo("roles", name),
} as const;

/** The reverse of `pathTo`. undefined: the path is not one of the console's. */
export function segmentsOf(path: string): string[] | undefined {
  if (!`${path}/`.startsWith(`${consolePaths.page}/`)) return undefined;
  const segments = path.slice(consolePaths.page.length).split("/");
  try {
    return segments.filter((one) => one !== "").map(decodeURIComponent);
  } catch {
    return undefined;
  }
}

/** The views that the header and the search offer. */
export const areas = [
  { label: "Overview", href: links.overview },
  { label: "Services", href: links.services },
  { label: "Domains", href: links.domains },
  { label: "Jobs", href: links.jobs },
  { label: "Volumes", href: links.volumes },
  { label: "Nodes", href: links.nodes },
  { label: "What if", href: links.whatIf },
  { label: "Roles", href: links.roles },
  { label: "Logs", href: links.logs() },
  { label: "Activity", href: links.activity },
] as const;

/** The views that can show one scope, which the reader keeps on the way from one to another. */
export const scopedAreas: readonly string[] = [
  links.services,
  links.domains,
  links.jobs,
  links.volumes,
  links.logs(),
];
