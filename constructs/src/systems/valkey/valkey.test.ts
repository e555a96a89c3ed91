import { TerraformVariable } from "cdktf";
import { synthesized } from "../../../test/synthesized";
import { Size, type ValkeyProps } from "../../index";

const serviceOf = (props: ValkeyProps) =>
  synthesized((cluster) => void cluster.addValkey("queue", props))("service", "queue");
const settingsOf = (props: ValkeyProps) => serviceOf(props).secrets["settings.conf"]?.split("\n");

it("gives the data half of the memory, and evicts nothing", () => {
  expect(settingsOf({ memory: Size.gibibytes(1) })).toEqual(
    expect.arrayContaining([`maxmemory ${2 ** 29}`, "maxmemory-policy noeviction"]),
  );
});

it("writes the user's settings as valkey.conf spells them, in place of its own", () => {
  const settings = {
    "MaxMemory-Policy": "allkeys-lru",
    activedefrag: true,
    "notify-keyspace-events": "",
  };
  const lines = settingsOf({ settings });
  expect(lines).toEqual(expect.arrayContaining(["activedefrag yes", 'notify-keyspace-events ""']));
  expect(lines?.filter((one) => /policy/i.test(one))).toEqual(["maxmemory-policy allkeys-lru"]);
});

it("restarts no member when the settings change their order", () => {
  expect(serviceOf({ settings: { hz: 20, timeout: 5 } })).toEqual(
    serviceOf({ settings: { timeout: 5, hz: 20 } }),
  );
});

it.each<[ValkeyProps, RegExp]>([
  [{ members: 2 }, /members is 2, must be an odd number from 1 to 3/],
  [{ memory: Size.mebibytes(32) }, /memory is 32 MiB, must be 64 MiB or more/],
  [{ password: "" }, /password is empty/],
  [{ port: 60_000 }, /port is 60000.* set peerPort too/],
  [{ port: 7000, peerPort: 7000 }, /port and peerPort are both 7000/],
  [{ settings: { requirepass: "x" } }, /'requirepass' cannot be changed: set the prop 'password'/],
  [{ settings: { appendonly: false } }, /'appendonly' cannot be changed/],
  [{ settings: { "min-replicas-to-write": 0 } }, /failover depends on it/],
  [{ settings: { "hz 20": "" } }, /must be a key of valkey.conf/],
  [{ settings: { hz: "20\nport 1" } }, /'hz' has a line break/],
])("refuses %j", (props, message) => {
  expect(() => serviceOf(props)).toThrow(message);
  expect(() => serviceOf(props)).toThrow(/^Valkey 'queue': /);
});

it("moves the members' port along with the clients'", () => {
  expect(serviceOf({})["shared_ports"]).toEqual([6379, 16_379]);
  expect(serviceOf({ port: 6380 })["shared_ports"]).toEqual([6380, 16_380]);
  expect(serviceOf({ port: 60_000, peerPort: 60_001 })["shared_ports"]).toEqual([60_000, 60_001]);
});

it("takes a port and a memory that are known later", () => {
  const find = synthesized((cluster, stack) => {
    const { numberValue } = new TerraformVariable(stack, "n", { type: "number" });
    cluster.addValkey("queue", { port: numberValue, memory: Size.mebibytes(numberValue) });
  });
  const { env, secrets } = find("service", "queue");
  expect(env["PEER_PORT"]).toMatch(/var\.n \+ 10000/);
  expect(secrets["settings.conf"]).toMatch(/^maxmemory \$\{\(var\.n \* 524288\)\}/);
});

it("gives the Valkeys of two scopes different ports and passwords", () => {
  const find = synthesized((cluster) => {
    for (const stage of ["prod", "staging"]) cluster.scope(stage).addValkey("queue");
  });
  const own = ["prod-queue", "staging-queue"].flatMap((name) => {
    const { env, secrets } = find("service", name);
    return [env["VALKEY_PORT"], env["PEER_PORT"], secrets["password"], secrets["members"]];
  });
  expect(new Set(own).size).toBe(8);
});

it("gives a client one URL, by a link or by DNS", () => {
  const find = synthesized((cluster) => {
    const queue = cluster.addValkey("queue", { password: "p@ss word", port: 6380 });
    const client = {
      image: "shop:7",
      uses: { REDIS_URL: queue },
      secretEnv: { BY_DNS: queue.url },
    };
    cluster.addService("shop", client);
  });
  const shop = JSON.stringify(find("service", "shop"));
  expect(shop).toContain("redis://default:p%40ss%20word@redis-url.uses.internal:6380");
  expect(shop).toMatch(/word@\$\{covey_service\.[\w-]+\.name\}--primary\.service\.consul:6380/);
});

it("backs up only a member that is current", () => {
  const backup = { repository: "/srv/backups", password: "secret" };
  const find = synthesized((cluster) => void cluster.addValkey("queue", { backup }));
  expect(find("volume", "queue")["backup"]).toMatchObject({
    check: ["perl", "/program/ask.pl", "is-current"],
  });
});

it("warns of a volume that is too small for the memory, and not of the size that it advises", () => {
  const warnings: unknown[] = [];
  synthesized((cluster) => {
    const memory = Size.gibibytes(4);
    for (const [name, size] of Object.entries({ small: 2, enough: 8 })) {
      const { service } = cluster.addValkey(name, { memory, size: Size.gibibytes(size) });
      warnings.push(...service.node.metadata.map(({ data }): unknown => data));
    }
  });
  expect(warnings).toEqual([
    expect.stringMatching(/^Valkey 'small': .* set size to 8 GiB or more$/),
  ]);
});
