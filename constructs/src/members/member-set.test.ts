import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { synthesized } from "../../test/synthesized";
import { type MemberDefinition, type MemberProps, MemberSet, Size } from "../index";

const definition: MemberDefinition = {
  kind: "store",
  title: "Store",
  image: "store:1",
  cpus: 2,
  members: { default: 3, most: 5, odd: true },
  dataAt: "/data",
  volume: { size: Size.gibibytes(1), onDestroy: "delete" },
  start: ["sh", "/program/start.sh"],
  passwords: { password: undefined, peers: undefined, admin: "given" },
  scratch: { "/tmp": Size.mebibytes(8) },
};

function built(props: MemberProps, more: Partial<MemberDefinition> = {}) {
  const made: { set?: MemberSet } = {};
  const find = synthesized((cluster) => {
    const first = new MemberSet(cluster, "first", {}, definition);
    made.set = new MemberSet(cluster, "kv", props, { ...definition, after: [first], ...more });
  });
  return { ...made, service: find("service", "kv"), volume: find("volume", "kv") };
}

it("gives each member a volume, the node's network, its scratch space and the supervisor", () => {
  const { service, volume } = built({});
  expect(volume).toMatchObject({ members: 3, size_mib: 1024, on_destroy: "delete" });
  expect(service).toMatchObject({
    instances: 3,
    network: "host",
    volumes: [{ target: "/data" }],
    container: { entrypoint: definition.start, tmpfs: [{ path: "/tmp", size_mib: 8 }] },
    files: [{ path: "/program/supervise", mode: "755" }],
  });
  expect(service.depends_on).toContainEqual(expect.stringContaining("service-first"));
});

it("runs afterRename before start, and only with renamedFrom", () => {
  const more = { afterRename: join(__dirname, "program/supervise") };
  expect(built({}, more).service).toEqual(built({}).service);
  const { service, volume } = built({ renamedFrom: "old" }, more);
  expect([volume["renamed_from"], service.env["RENAMED_FROM"]]).toEqual(["old", "old"]);
  const first = ["sh", "-c", 'sh /program/after-rename.sh && exec "$@"', "sh"];
  expect(service).toMatchObject({
    container: { entrypoint: [...first, "sh", "/program/start.sh"] },
    files: [{ path: "/program/after-rename.sh" }, { path: "/program/supervise" }],
  });
});

it.each([
  { partOf: "k", own: undefined, volume: "oldv", system: "old" },
  { partOf: "k", own: "old-meta", volume: "old-meta", system: "old" },
  { partOf: "kv", own: undefined, volume: "old", system: "old" },
  { partOf: "kv", own: "old-meta", volume: "old-meta", system: "old-meta" },
])("takes over $volume as a part of $partOf whose definition names $own", (one) => {
  const volume = { ...definition.volume, ...(one.own && { renamedFrom: one.own }) };
  const made = built({ renamedFrom: "old" }, { partOf: one.partOf, volume });
  expect(made.volume["renamed_from"]).toBe(one.volume);
  expect(made.service["system"]).toMatchObject({ renamed_from: one.system });
});

it("lets the user's props override the system's", () => {
  const own = { members: 5, image: "mine", size: Size.gibibytes(2), onDestroy: "keep" } as const;
  const { service, volume } = built({ ...own, readOnlyRoot: true });
  expect(volume).toMatchObject({ members: 5, size_mib: 2048, on_destroy: "keep" });
  expect(service).toMatchObject({ image: "mine", cpus: 2, container: { read_only_root: true } });
});

it("generates another password for each name, unless one is given", () => {
  const { password, peers, admin } = built({}).service.secrets;
  expect([password, peers, admin]).toEqual([
    expect.stringContaining("store/kv:"),
    expect.stringContaining("store/kv/peers:"),
    "given",
  ]);
});

it("names its members and roles in DNS, and knows only its own passwords", () => {
  const { set } = built({});
  expect([set?.hostOf(), set?.hostOf(0), set?.hostOf("primary")]).toEqual(
    ["kv", "kv--0", "kv--primary"].map((name) => `${name}.service.consul`),
  );
  expect(() => set?.password("root")).toThrow("Store 'kv': there is no password 'root'");
});

it.each([0, 2, 7, 1.5])("refuses %d members", (members) => {
  expect(() => built({ members })).toThrow(
    `Store 'kv': members is ${members}, must be an odd number from 1 to 5`,
  );
});

it("refuses fewer members than the system needs", () => {
  expect(() => built({ members: 1 }, { members: { default: 3, least: 3, most: 3 } })).toThrow(
    "Store 'kv': members is 1, must be 3",
  );
});

it.each([
  ["a failure", [], 3, "exit 0"],
  // The second run ends its supervisor, which would otherwise go on for ever.
  ["a clean exit of a server", ["--always"], 0, "kill $PPID"],
])("starts a side process again after %s", (_what, options, code, end) => {
  const cwd = mkdtempSync(join(tmpdir(), "covey-supervise-"));
  const program = `if test -e tried; then echo again; ${end}; else : >tried; exit ${code}; fi`;
  const words = [join(__dirname, "program/supervise"), ...options, "sh", "-c", program];
  // It returns when the process in the background has closed its output.
  const ran = spawnSync("sh", words, { cwd, encoding: "utf8" });
  rmSync(cwd, { recursive: true });
  expect([ran.stdout, ran.stderr]).toEqual([
    "again\n",
    `supervise: sh -c ended with exit code ${code}, and starts again in 1 s\n`,
  ]);
});

it("tells the firewall the ports that members choose, and refuses an impossible range", () => {
  const { service } = built({}, { env: { A: "a" }, chosenPorts: [[6000, 6500], "ephemeral"] });
  expect(service.env).toEqual({ A: "a", COVEY_CHOSEN_PORTS: "6000-6500,ephemeral" });
  expect(() => built({}, { chosenPorts: [[9, 8]] })).toThrow("Store 'kv': chosenPorts has [9, 8]");
});
