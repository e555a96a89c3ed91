import { routeNames } from "../../src/model/routes";
import type { BalancerLine, BalancerStream } from "../../src/ports/balancer";

type Answer = (words: readonly string[], payload: string) => string;

/** HAProxy's runtime API as far as routes use it, with the refusals of version 3.0. */
export class MemoryHaproxy implements BalancerLine {
  /** Called after each command, when a client could send a request. */
  watch = (): void => undefined;
  /** Servers that have an open connection, as `BACKEND/NAME`. */
  readonly busy = new Set<string>();
  /** HAProxy refuses the certificates that match. */
  refuses = /^$/;
  /** HAProxy does not remove the certificates that match, as it does not its default one. */
  keeps = /^$/;
  hasStarted = false;
  readonly open = new Set<BalancerStream>();
  /** Whether each is enabled, by `BACKEND/NAME`. */
  readonly servers = new Map<string, boolean>();
  /** The maps of hosts and of paths. */
  readonly hosts = new Map<string, string>();
  readonly settings = new Map<string, string>();
  /** It has the configuration of 0.5.0, without the map of settings. */
  isOld = false;
  /** Texts by file, and the domain of each file that is in the list. */
  readonly stored = new Map<string, string>();
  private readonly listed = new Map<string, string>();

  /** The names of the servers that get the domain's requests. undefined: it has no route. */
  serversOf(domain: string): string[] | undefined {
    const backend = this.hosts.get(domain)?.split("/")[0];
    const enabled = [...this.servers].flatMap(([key, isEnabled]) => (isEnabled ? key : []));
    const all = enabled.map((key) => key.split("/"));
    return backend === undefined
      ? undefined
      : all.flatMap(([own, name = ""]) => (own === backend && !name.endsWith(":none") ? name : []));
  }

  certificatesOf(domain: string): (string | undefined)[] {
    return [...this.listed].flatMap(([file, own]) =>
      own === domain ? [this.stored.get(file)] : [],
    );
  }

  seed(files: Readonly<Record<string, string>>): Promise<void> {
    const rows = (name: string) =>
      (files[name] ?? "").split("\n").map((line) => line.trim().split(" "));
    let backend = "";
    for (const [keyword, name = ""] of rows(routeNames.backends))
      if (keyword === "backend") backend = name;
      else if (keyword === "server") this.servers.set(`${backend}/${name}`, true);
    for (const file of [routeNames.hosts, routeNames.paths, routeNames.settings])
      for (const entry of rows(file).filter((row) => row.length === 2))
        this.mapOf(file).set(...(entry as [string, string]));
    for (const [file = "", domain] of rows(routeNames.certificates)) {
      if (!domain) continue;
      this.stored.set(file, files[file.slice(routeNames.folder.length + 1)] ?? "");
      this.listed.set(file, domain);
    }
    this.hasStarted = true;
    return Promise.resolve();
  }

  ask(commands: readonly string[]): Promise<string[] | undefined> {
    return Promise.resolve(this.hasStarted ? commands.map((one) => this.answer(one)) : undefined);
  }

  streams(): Promise<BalancerStream[]> {
    return Promise.resolve([...this.open]);
  }

  private mapOf(file: string): Map<string, string> {
    return file.endsWith(routeNames.settings) ? this.settings : this.hosts;
  }

  private answer(command: string): string {
    const [head = "", ...payload] = command.split("\n");
    const [, name = "", rest = ""] = /^(\w+ (?:ssl )?[\w-]+) ?(.*)$/.exec(head) ?? [];
    const answer = this.answers[name]?.(rest.split(" "), payload.join("\n")) ?? "Unknown command";
    this.watch();
    return `${answer}\n`;
  }

  close(): void {
    // HAProxy runs on without the agent.
  }

  private readonly answers: Readonly<Record<string, Answer>> = {
    "show servers": () =>
      Array.from(this.servers, ([key, isEnabled]) => {
        const [backend, name] = key.split("/");
        return `1 ${backend} 1 ${name} 10.0.0.1 2 ${isEnabled ? 0 : 1} 1`;
      }).join("\n"),
    "show map": ([file = ""]) =>
      [...this.mapOf(file)]
        .filter(([key]) => key.includes("/") !== file.endsWith(routeNames.hosts))
        .map((pair) => `0x7f ${pair.join(" ")}`)
        .join("\n"),
    "show ssl crt-list": () => Array.from(this.listed, (pair) => pair.join(" ")).join("\n"),
    "add server": ([key = ""]) =>
      this.servers.has(key) ? "Already exists" : done(this.servers.set(key, false), "registered"),
    "enable health": () => "",
    "enable dynamic-cookie": () => "",
    "enable server": ([key = ""]) =>
      this.servers.has(key) ? done(this.servers.set(key, true)) : "No such server",
    "disable server": ([key = ""]) => done(this.servers.set(key, false)),
    "del server": ([key = ""]) =>
      this.servers.get(key) !== false || this.busy.has(key)
        ? "Server still has connections attached to it"
        : done(this.servers.delete(key), "Server deleted."),
    // HAProxy uses the first entry if a map has the same key twice.
    "add map": ([file = "", key = "", value = ""]) =>
      this.isOld && !file.endsWith(routeNames.hosts)
        ? "Unknown map identifier"
        : done(this.mapOf(file).set(key, this.mapOf(file).get(key) ?? value)),
    "set map": ([, key = "", value = ""]) =>
      this.hosts.has(key) ? done(this.hosts.set(key, value)) : "entry not found",
    "del map": ([file = "", key = ""]) => done(this.mapOf(file).delete(key)),
    "new ssl cert": () => "",
    "set ssl cert": ([file = ""], pem) =>
      this.refuses.test(pem)
        ? "unable to load"
        : done(this.stored.set(file, pem), "Transaction created"),
    "commit ssl cert": () => "Success!",
    "add ssl crt-list": (_, line) => {
      const [file = "", domain = ""] = line.trim().split(" ");
      if (!this.stored.has(file)) return "certificate is empty";
      return done(this.listed.set(file, domain), "Success!");
    },
    "del ssl crt-list": ([, file = ""]) =>
      this.keeps.test(this.stored.get(file) ?? "")
        ? "certificate cannot be deleted, it is used as default certificate"
        : done(this.listed.delete(file), `Entry '${file}' deleted in crtlist`),
    "del ssl cert": ([file = ""]) =>
      this.listed.has(file) ? "in use" : done(this.stored.delete(file)),
  };
}

function done(_effect: unknown, answer = ""): string {
  return answer;
}
