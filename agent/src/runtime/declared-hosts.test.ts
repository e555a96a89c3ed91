import { silentLog as log } from "../../test/fakes/silent-log";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { DeclaredHosts } from "./declared-hosts";

const declared = { n1: "10.0.0.1", n2: "n2.example.org", n3: "n3.example.org" };

class Bench {
  readonly clock = new VirtualClock();
  readonly asked: string[] = [];
  readonly names = new Map([
    ["n2.example.org", ["10.0.0.2"]],
    ["n3.example.org", ["10.0.0.3"]],
  ]);
  readonly seen = new Set<string>();
  readonly hosts = new DeclaredHosts(
    { clock: this.clock, log, resolver: { resolve: (name) => this.resolve(name) } },
    declared,
  );

  private resolve(name: string): Promise<readonly string[]> {
    this.asked.push(name);
    const found = this.names.get(name);
    return found ? Promise.resolve(found) : Promise.reject(new Error("ENOTFOUND"));
  }
}

test("an address is known at once, a name once it is resolved", async () => {
  const { clock, hosts } = new Bench();
  expect(["n1", "n2", "n9"].map((node) => hosts.addressOf(node))).toEqual([
    "10.0.0.1",
    "",
    undefined,
  ]);
  hosts.start(() => false);
  await clock.advanceSettled(10);
  expect(hosts.addressOf("n2")).toBe("10.0.0.2");
});

test("a name is resolved every five seconds while its node is not in the mesh", async () => {
  const { clock, hosts, asked, names, seen } = new Bench();
  hosts.start((node) => seen.has(node));
  seen.add("n2");
  await clock.advanceSettled(100);
  names.set("n3.example.org", ["10.0.9.3"]);
  await clock.advanceSettled(10_000);
  expect(hosts.addressOf("n3")).toBe("10.0.9.3");
  expect(asked).toEqual(["n2.example.org", "n3.example.org", "n3.example.org", "n3.example.org"]);
  hosts.stop();
  await clock.advanceSettled(60_000);
  expect(asked).toHaveLength(4);
});

test("the last address stays while a name has none", async () => {
  const { clock, hosts, names } = new Bench();
  hosts.start(() => false);
  await clock.advanceSettled(100);
  names.clear();
  await clock.advanceSettled(30_000);
  expect(hosts.addressOf("n3")).toBe("10.0.0.3");
});
