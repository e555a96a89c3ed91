import { jobSchema } from "./job";
import { serviceSchema } from "./service";

const web = { name: "web", image: "web:1", memMiB: 32 };
const secret = (value: string) => ({ secrets: { KEY: value }, secretEnv: ["KEY"] });

describe.each([
  ["a service", serviceSchema],
  ["a job", jobSchema],
])("%s", (_kind, schema) => {
  function refusal(more: object): string {
    const { issues = [] } = schema.safeParse({ ...web, ...more }).error ?? {};
    return issues.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ");
  }

  it("may have links, a memory limit and secret variables", () => {
    const links = { my_db: "db--primary", "cache.local": "cache" };
    expect(refusal({ links, memLimitMiB: 32, provision: secret("two\nlines") })).toBe("");
  });

  const extraHosts = [{ name: "DB", address: "10.0.0.9" }];
  it.each<[object, string]>([
    [{ memLimitMiB: 31 }, "memLimitMiB: 31 MiB is less than the 32 MiB that are reserved"],
    [{ links: { localhost: "db" } }, "links.localhost: 'localhost' already names the container"],
    [{ links: { db: "db" }, container: { extraHosts } }, "'db' already names one of the"],
    [{ links: { db: "a", DB: "b" } }, "links.DB: 'DB' already names the link 'db'"],
    [{ links: { "10.0.0.1": "db" } }, "no IP address"],
    [{ links: { db: "db:5432" } }, "must be the name of a service in the catalog"],
    [{ provision: { secretEnv: ["toString"] } }, "'toString' is none of the secrets"],
    [{ provision: secret("hunter\0two") }, "provision.secretEnv.0: the secret 'KEY' has a NUL"],
    [{ provision: secret("hunter"), env: { KEY: "" } }, "'KEY' is an ordinary variable too"],
  ])("is refused with %j", (more, sentence) => {
    expect(refusal(more)).toContain(sentence);
    expect(refusal(more)).not.toContain("hunter");
  });
});
