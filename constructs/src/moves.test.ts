import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { App, HttpBackend, LocalBackend, TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { Cluster, type ClusterProps, ExistingCluster, Host, Image, Size } from "./index";

interface Configuration {
  readonly resource: Record<string, Record<string, { readonly name?: string }>>;
  readonly moved?: readonly { readonly from: string; readonly to: string }[];
}
type Program = (stack: TerraformStack) => void;

let folder: string;
let stateFile: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-moves-"));
  stateFile = join(folder, "terraform.tfstate");
});
afterEach(() => {
  delete process.env["TF_WORKSPACE"];
  delete process.env["TF_DATA_DIR"];
  rmSync(folder, { recursive: true, force: true });
});

function stackOf(program: Program, isRemote = false): TerraformStack {
  const stack = new TerraformStack(new App({ outdir: join(folder, "out") }), "prod");
  if (isRemote) new HttpBackend(stack, { address: "http://127.0.0.1:1" });
  else new LocalBackend(stack, { path: stateFile });
  program(stack);
  return stack;
}

const synth = (program: Program, isRemote = false): Configuration =>
  JSON.parse(Testing.synth(stackOf(program, isRemote))) as Configuration;

function scopeAt(stack: TerraformStack, path: string): [Construct, string] {
  const ids = path.split("/");
  const id = ids.pop()!;
  return [ids.reduce<Construct>((scope, one) => new Construct(scope, one), stack), id];
}

/** A cluster with each type of resource. */
function shopAt(path: string, props: Partial<ClusterProps> = {}): Program {
  return (stack) => {
    const backup = { repository: "/backups", password: "secret" };
    const given = { name: "shop", voters: 1, backup, notify: "https://hooks.example.org/a" };
    const cluster = new Cluster(...scopeAt(stack, path), { ...given, ...props });
    cluster.addNode("a", Host.local({ address: "10.207.9.1" }));
    cluster.addPostgres("db", { members: 1 });
    cluster.addVolume("files", { size: Size.mebibytes(64) });
    const web = cluster.addService("web", { image: Image.build("/opt/app"), port: 80 });
    cluster.addLoadBalancer("front", { listeners: [{ port: 80, service: web }] });
    cluster.addJob("nightly", { image: "job" });
    cluster.addRole("team/batch");
    cluster.addFramework("chronos");
  };
}

function resourcesOf({ resource }: Configuration) {
  return Object.entries(resource).flatMap(([type, all]) =>
    Object.entries(all).map(([name, { name: own = type.slice("covey_".length) }]) => {
      const id = type === "covey_cluster" ? own : `shop/${own}`;
      return { mode: "managed", type, name, instances: [{ attributes: { id } }] };
    }),
  );
}

function deploy(program: Program, file = stateFile): Configuration {
  const configuration = synth(program);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ resources: resourcesOf(configuration) }));
  return configuration;
}

/** Each resource's address and id, after these moves. */
function placesOf(configuration: Configuration, moves: Configuration["moved"] = []): string[] {
  const places = resourcesOf(configuration).map(({ type, name, instances }) => {
    const address = `${type}.${name}`;
    return `${moves.find(({ from }) => from === address)?.to ?? address} ${instances[0]!.attributes.id}`;
  });
  return places.sort();
}

const edits = [
  ["shop", "site/shop"],
  ["site/shop", "shop"],
  ["shop", "main"],
  ["eu_west/my site/shop", "Default/store/store/shop"],
] as const;

describe.each(edits)("a cluster that moves from %s to %s", (from, to) => {
  it("keeps every resource of a local state", () => {
    const before = deploy(shopAt(from));
    const after = synth(shopAt(to));
    expect(Object.keys(after.resource)).toHaveLength(11);
    expect(placesOf(before, after.moved)).toEqual(placesOf(after));
  });

  it("keeps every resource of a remote state by movedFrom", () => {
    const before = deploy(shopAt(from));
    expect(synth(shopAt(to), true).moved).toBeUndefined();
    const after = synth(shopAt(to, { movedFrom: from }), true);
    expect(placesOf(before, after.moved)).toEqual(placesOf(after));
  });

  it("goes by the state if movedFrom is older", () => {
    const before = deploy(shopAt(from));
    const after = synth(shopAt(to, { movedFrom: "long/ago" }));
    expect(after.moved).toHaveLength(resourcesOf(before).length);
    expect(placesOf(before, after.moved)).toEqual(placesOf(after));
  });
});

test("an existing cluster's services follow it", () => {
  const at =
    (path: string): Program =>
    (stack) =>
      new ExistingCluster(...scopeAt(stack, path)).addService("web", { image: "web" });
  const before = deploy(at("shop"));
  const after = synth(at("team/shop"));
  expect(placesOf(before, after.moved)).toEqual(placesOf(after));
});

test.each<[string, Record<string, string>, string | undefined]>([
  ["TF_WORKSPACE", { TF_WORKSPACE: "eu" }, undefined],
  ["the selection", {}, ".terraform"],
  ["the selection beside an empty TF_WORKSPACE", { TF_WORKSPACE: "" }, ".terraform"],
  ["the selection in TF_DATA_DIR", { TF_DATA_DIR: "../../../data" }, "../../../data"],
])("the state of the workspace counts that %s names", (_by, env, data) => {
  const root = join(folder, "out/stacks/prod");
  deploy(shopAt("shop"), join(root, "terraform.tfstate.d/eu/terraform.tfstate"));
  expect(synth(shopAt("site/shop")).moved).toBeUndefined();
  Object.assign(process.env, env);
  if (data !== undefined) {
    mkdirSync(join(root, data), { recursive: true });
    writeFileSync(join(root, data, "environment"), "eu");
  }
  expect(synth(shopAt("site/shop")).moved).not.toBeUndefined();
});

test("HCL gets the moves too", () => {
  deploy(shopAt("shop"));
  expect(Testing.synthHcl(stackOf(shopAt("site/shop")))).toMatch(
    /moved {\s+from = covey_cluster\.shop_\w+\s+to = covey_cluster\.site_shop_\w+\s+}/,
  );
});

test.each([
  ["the path is the same", shopAt("shop")],
  ["movedFrom is the present path", shopAt("shop", { movedFrom: "shop" })],
  ["the name is another", shopAt("store", { name: "store" })],
  [
    "another cluster has the former path",
    (stack: TerraformStack) => {
      shopAt("site/shop", { movedFrom: "shop" })(stack);
      shopAt("shop", { name: "other" })(stack);
    },
  ],
])("nothing moves if %s", (_, program) => {
  deploy(shopAt("shop"));
  expect(synth(program).moved).toBeUndefined();
});

test.each(["", "{", "null", '{"encrypted_data":"x"}'])("the state %j moves nothing", (text) => {
  writeFileSync(stateFile, text);
  expect(synth(shopAt("site/shop")).moved).toBeUndefined();
});

test.each(["", "/shop", "site/", "${var.path}"])("movedFrom %j is refused", (movedFrom) => {
  expect(() => synth(shopAt("shop", { movedFrom }))).toThrow("must be the ids from the stack down");
});
