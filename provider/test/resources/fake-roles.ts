type Json = Readonly<Record<string, unknown>>;

/** A role that exists because a framework uses it. */
const inUse: Json = { name: "services", weight: 1, guarantee: {}, limit: {}, stated: false };

/** The API's routes for roles. */
export class FakeRoles {
  /** The caller may see no role. */
  isHidden = false;

  /** Settings by role. */
  constructor(private readonly roles: Map<string, Json>) {}

  /** Returns undefined for other routes. */
  answer(method: string | undefined, path: string, body: string): [number, unknown] | undefined {
    const asked = /^\/v1\/roles(?:\/(.+))?$/.exec(path);
    if (!asked) return undefined;
    const name = decodeURIComponent(asked[1] ?? "");
    if (method === "GET") return this.read(name);
    if (method === "PUT") {
      const role = { guarantee: {}, limit: {}, ...(JSON.parse(body) as Json) };
      this.roles.set(name, role);
      return [200, viewOf(role)];
    }
    return this.roles.delete(name)
      ? [204, undefined]
      : [404, { code: "not-found", detail: `there is no role '${name}'` }];
  }

  private read(name: string): [number, unknown] {
    const all = this.isHidden ? [] : [inUse, ...[...this.roles.values()].map(viewOf)];
    if (name === "") return [200, all];
    if (this.isHidden) return [403, { code: "forbidden", detail: `may not see role '${name}'` }];
    const found = all.find((one) => one["name"] === name);
    return found ? [200, found] : [404, { code: "not-found", detail: "there is no such role" }];
  }
}

function viewOf(role: Json): Json {
  return { stated: true, frameworks: [], ...role };
}
