import type { Provision } from "../model/task/provision";
import { serviceSchema, toServiceSpec } from "./service";
import type { ServiceInput } from "./service";

const web: ServiceInput = { name: "web", image: "web:1", instances: 1, cpus: 0.1, memMiB: 32 };

function stored(provision: ServiceInput["provision"]): Provision | undefined {
  const digestOf = (what: string, value: string): string => `${what}: ${value.length}`;
  return toServiceSpec(serviceSchema.parse({ ...web, provision }), digestOf).provision;
}

function refusal(provision: unknown, more: object = {}): string {
  const { error } = serviceSchema.safeParse({ ...web, ...more, provision });
  return error?.issues.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ") ?? "";
}

const tool = { url: "https://files.example/tool", sha256: "a".repeat(64), path: "/opt/tool" };

describe("what a service's instances are provided with", () => {
  it.each([undefined, {}, { pull: "missing" as const }, { secrets: {} }, { files: [] }])(
    "is nothing where nothing is asked for, so that services of before keep their version: %j",
    (provision) => expect(stored(provision)).toBeUndefined(),
  );

  it("may be an image that is pulled always", () => {
    expect(stored({ pull: "always" })).toEqual({ pull: "always" });
    expect(refusal({ pull: "never" })).toMatch(/^provision.pull: .*"missing"\|"always"/);
  });

  it("may be files to fetch, each with its digest", () => {
    expect(stored({ artifacts: [tool] })).toEqual({
      artifacts: [{ ...tool, extract: false, mode: "644" }],
    });
  });

  it("may be a file without a digest, which its URL identifies, but only by the word 'none'", () => {
    const [file] = stored({ artifacts: [{ ...tool, sha256: "none" }] })?.artifacts ?? [];
    expect(file).toMatchObject({ sha256: "", key: `artifact: ${tool.url.length}` });
    expect(refusal({ artifacts: [{ ...tool, sha256: "" }] })).toContain("or 'none'");
  });

  it("has a digest of each secret, and the secrets by name", () => {
    expect(
      stored({ registryAuth: { username: "u", password: "pw" }, secrets: { b: "1", a: "" } }),
    ).toEqual({
      registryAuth: { username: "u", password: { value: "pw", digest: "registry password: 2" } },
      secrets: [
        { name: "a", value: "", digest: "secret a: 0" },
        { name: "b", value: "1", digest: "secret b: 1" },
      ],
    });
  });

  it.each<[string, object, string]>([
    ["a way up", { secrets: { "../x": "v" } }, "must be a file's name"],
    ["a hidden file", { secrets: { ".x": "v" } }, "must be a file's name"],
    ["a long secret", { secrets: { x: "ä".repeat(32_769) } }, "must be at most 65536 bytes"],
    [
      "many secrets",
      { secrets: Object.fromEntries(Array.from({ length: 33 }, (_, i) => [`n${i}`, ""])) },
      "secrets: must be at most 32 entries",
    ],
    [
      "much in all",
      { secrets: { a: "x".repeat(65_536), b: "x".repeat(65_536), c: "x" } },
      "must be at most 131072 bytes together",
    ],
    ["an artifact by ftp", { artifacts: [{ ...tool, url: "ftp://a/b" }] }, "must be a URL of http"],
    ["a password in a URL", { artifacts: [{ ...tool, url: "http://u:p@a/b" }] }, "without a user"],
    ["a short digest", { artifacts: [{ ...tool, sha256: "ab" }] }, "as sha256sum prints"],
    ["two files in one place", { artifacts: [tool, tool] }, "has the path '/opt/tool' already"],
    ["a user without a password", { registryAuth: { username: "u" } }, "registryAuth.password"],
  ])("is refused with %s", (_what, provision, message) => {
    expect(refusal(provision)).toContain(message);
  });

  it("may be text files, as large as the limit also in Base64", () => {
    const large = { path: "/b", text: btoa("x".repeat(131_070)), base64: true, mode: "755" };
    const small = { path: "/a", text: "ä" };
    expect(stored({ files: [small, large] })).toEqual({
      files: [{ ...small, mode: "644" }, large],
    });
    expect(refusal({ files: [small, large], secrets: { a: "1" } })).toMatch(
      /^provision.files: must be at most 131072 bytes together with the secrets, but they have 131073/,
    );
  });

  it.each<[object, string]>([
    [{ path: "etc/a" }, "path: must be the absolute path of a file"],
    [{ path: "/etc/../a" }, "path: must be the absolute path of a file"],
    [{ path: "/etc//a" }, "path: must be the absolute path of a file"],
    [{ path: "/etc/" }, "path: must be the absolute path of a file"],
    [{ text: "a\0" }, "text: must be text without NUL"],
    [{ text: "a=b=", base64: true }, "text: must be Base64"],
    [{ path: "/first" }, "path: clashes with the file at '/first'"],
    [{ path: "/first/a" }, "path: clashes with the file at '/first'"],
    [{ path: "/run/secrets/a" }, "path: clashes with the secrets"],
    [{ path: "/opt" }, "path: clashes with the artifact at '/opt/tool'"],
    [{ path: "/data/a" }, "path: clashes with the volume at '/data'"],
    [{ path: "/cache/a" }, "path: clashes with the volume at '/cache'"],
    [{ path: "/tmp" }, "path: clashes with the tmpfs at '/tmp'"],
  ])("is refused with the file %j", (wrong, message) => {
    const files = ["/first", "/tmp/a", "/database", "/.hidden"].map((path) => ({ path, text: "" }));
    const mounts = {
      volumes: [{ volume: "data", target: "/data/" }],
      container: {
        tmpfs: [{ path: "/tmp", sizeMiB: 1 }],
        volumes: [{ source: "cache", target: "/cache" }],
      },
    };
    expect(refusal({ artifacts: [tool], files }, mounts)).toBe("");
    files.push({ path: "/a", text: "", ...wrong });
    expect(refusal({ artifacts: [tool], files }, mounts)).toContain(`provision.files.4.${message}`);
  });

  it("is refused where something else is mounted over the secrets", () => {
    const container = { tmpfs: [{ path: "/run/secrets/", sizeMiB: 1 }] };
    expect(refusal({ secrets: { a: "1" } }, { container })).toContain("container: a mount has");
    expect(refusal({ pull: "always" }, { container })).toBe("");
  });
});
