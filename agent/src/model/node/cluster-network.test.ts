import { SeededRandom } from "../../../test/fakes/seeded-random";
import { isNodeSubnet, networkRange, subnetsOf, taskAddressesOf } from "./cluster-network";
import { setDockerOpenings } from "./docker-openings";
import { addressAt, contains, overlaps } from "./ipv4-block";

it.each(["10.216.0.0/14", "10.0.0.0/8", "192.168.4.0/22", "100.64.0.0/10", "198.18.0.0/15"])(
  "takes %s as a range",
  (range) => expect(networkRange.test(range)).toBe(true),
);

it.each([
  "10.216.0.0",
  "10.217.0.0/14",
  "10.216.0.0/23",
  "8.8.0.0/16",
  "172.0.0.0/8",
  "10.216.0.0/014",
  "10.216.0.0/14 ",
  "fd00::/8",
  "",
])("refuses '%s' as a range", (range) => expect(networkRange.test(range)).toBe(false));

it("divides the default range into 256 subnets with over a thousand addresses", () => {
  const all = subnetsOf("10.216.0.0/14");
  expect([all.length, all[1], all.at(-1)]).toEqual([256, "10.216.4.0/22", "10.219.252.0/22"]);
  expect(taskAddressesOf("10.216.4.0/22")).toHaveLength(1014);
});

it("takes from a peer only a subnet of its range, because the text goes into commands", () => {
  const good = { range: "10.216.0.0/14", subnet: "10.216.4.0/22", rank: 1 };
  expect(isNodeSubnet(good)).toBe(true);
  for (const subnet of ["10.220.0.0/22", "10.216.0.0/14", "10.216.4.0/22\nflush ruleset"])
    expect(isNodeSubnet({ ...good, subnet })).toBe(false);
});

it("agrees with a comparison of bits on which blocks overlap", () => {
  const random = new SeededRandom(1);
  const bitsOf = (address: string, prefix: number): string =>
    address
      .split(".")
      .map((one) => Number(one).toString(2).padStart(8, "0"))
      .join("")
      .slice(0, prefix);
  const draw = () => {
    const address = addressAt("200.0.0.0/16", Math.floor(random.between(0, 65_535)));
    const prefix = Math.floor(random.between(14, 21));
    return { block: `${address}/${prefix}`, bits: bitsOf(address, prefix) };
  };
  for (let round = 0; round < 2000; round++) {
    const [one, other] = [draw(), draw()];
    expect(contains(one.block, other.block)).toBe(other.bits.startsWith(one.bits));
    expect(overlaps(one.block, other.block)).toBe(
      other.bits.startsWith(one.bits) || one.bits.startsWith(other.bits),
    );
  }
});

it("replaces and removes its rules in Docker's chains, and leaves the others", async () => {
  const mine = "-i covey-wg -s 10.0.0.9/32 -j DROP";
  const chains = new Map([
    ["DOCKER-USER", [mine]],
    ["PREROUTING", []],
  ]);
  const iptables = (
    ...[, , , , action, chain = "", ...words]: readonly string[]
  ): Promise<string> => {
    const [rules = [], rule] = [chains.get(chain), words.join(" ")];
    if (action === "-I") rules.unshift(rule);
    if (action === "-D") rules.splice(rules.indexOf(rule), 1);
    return Promise.resolve([`-N ${chain}`, ...rules.map((one) => `-A ${chain} ${one}`)].join("\n"));
  };
  for (const subnet of ["10.216.0.0/22", "10.216.4.0/22", "10.216.4.0/22"])
    await setDockerOpenings(iptables, subnet);
  expect([...chains.values()]).toEqual([
    ["-i covey-wg -o br-covey-tasks -j ACCEPT", mine],
    ["-d 10.216.4.0/22 -i covey-wg -j ACCEPT"],
  ]);
  await setDockerOpenings(iptables);
  expect([...chains.values()]).toEqual([[mine], []]);
});
