type Json = Readonly<Record<string, unknown>>;
type Answer = [status: number, body: unknown];

const missing: Answer = [404, { code: "not-found", detail: "there is no such thing" }];
const done: Answer = [204, undefined];

/** The API's routes for owners, volumes, images and the repository of the cluster's backups. */
export class FakeThings {
  /** By `KIND/NAME`. undefined: the agents are older than 0.5.0. */
  owners: Map<string, Json> | undefined = new Map();
  /** All versions of images, by reference. */
  readonly versions = new Map<string, Json>();
  /** By path. */
  readonly #views = new Map<string, Json>();

  /** Returns undefined for other routes. */
  answer(method: string | undefined, path: string, body: string): Answer | undefined {
    if (path.startsWith("/v1/owners")) return this.#ofOwners(method, path, body);
    if (path === "/v1/images") return [200, [...this.versions.values()]];
    if (path === "/v1/volumes")
      return [200, [...this.#views].flatMap(([at, view]) => (at.startsWith(path) ? [view] : []))];
    if (path === "/v1/backup") return [200, { repository: this.#views.get(`${path}/repository`) }];
    if (!/^\/v1\/(volumes|images|backup)\//.test(path)) return undefined;
    if (method === "DELETE") return this.#views.delete(path) ? done : missing;
    if (method === "PUT") this.#views.set(path, this.#viewOf(path, JSON.parse(body) as Json));
    const view = this.#views.get(path);
    if (!view) return missing;
    return [200, method === "PUT" && "reference" in view ? { missing: [], image: view } : view];
  }

  #viewOf(path: string, spec: Json): Json {
    if (!path.startsWith("/v1/images"))
      return { spec, declared: true, uid: "uid", members: [], digests: {} };
    const { name, source } = spec as Record<string, string>;
    const view = { name, source, reference: `${name}@${source}`, lacks: [], isLost: false };
    this.versions.set(view.reference, { ...view, source: undefined });
    return view;
  }

  #ofOwners(method: string | undefined, path: string, body: string): Answer {
    const key = decodeURIComponent(path.slice("/v1/owners/".length));
    if (!this.owners) return missing;
    if (method === "GET") return [200, Object.fromEntries(this.owners)];
    if (method === "PUT") this.owners.set(key, JSON.parse(body) as Json);
    else this.owners.delete(key);
    return done;
  }
}
