import type { RunProgram } from "./host-firewall";
import { listRoutedRanges, listRoutingRules, removeWireguard } from "./wireguard";

const listing = `0:\tfrom all lookup local proto kernel
74:\tfrom all ipproto tcp dport 22 goto 78 [unresolved] proto kernel
74:\tfrom all lookup 9 proto static
77:\tfrom all ipproto ipproto-132 lookup 7443 proto 2 \n32766:\tfrom all lookup main proto kernel
`;
const bypass = "priority 74 from all ipproto 6 dport 22 goto 78 protocol kernel";
const tunnel = "priority 77 from all ipproto 132 lookup 7443 protocol kernel";
const cleared = [`-4 rule del ${tunnel}`, `-4 rule del ${bypass}`, "-4 route flush table 7443"];

describe("WireGuard on a machine", () => {
  it("lists only Covey's routing rules, in one spelling", async () => {
    expect(await listRoutingRules(() => Promise.resolve(listing))).toEqual([bypass, tunnel]);
  });

  it("lists only Covey's routes, also after the device or the route behind it is lost", async () => {
    const routes = [
      "10.216.0.0/14 dev covey-wg scope link src 10.0.0.1 metric 1 ",
      "unreachable 10.216.0.0/14 metric 2 ",
      "unreachable 10.120.0.0/16 metric 2 ",
      "10.124.0.0/16 dev covey-wg scope link src 10.0.0.1 metric 1 ",
      "192.168.7.0/24 via 10.0.0.9 dev eth0 metric 2 ",
      "unreachable 192.168.8.0/24 metric 20 ",
    ];
    expect(await listRoutedRanges(() => Promise.resolve(routes.join("\n")))).toEqual([
      "10.216.0.0/14",
      "10.120.0.0/16",
      "10.124.0.0/16",
    ]);
  });

  it.each([
    [
      "the tunnel before the bypass",
      "5: covey-wg: <UP>\\ alias mine",
      [...cleared, "link del covey-wg"],
    ],
    ["a device without an owner", "5: covey-wg: <NOARP>", [...cleared, "link del covey-wg"]],
    ["the rules of a lost device", "2: eth0: <UP>\\ alias uplink", cleared],
    ["nothing of another node", "5: covey-wg: <UP>\\ alias other", []],
  ])("removes %s", async (_, links, expected) => {
    const changes: string[] = [];
    const run: RunProgram = (_program, ...words) => {
      if (words.includes("show")) return Promise.resolve(words.includes("rule") ? listing : links);
      changes.push(words.join(" "));
      return words.includes("flush") ? Promise.reject(new Error("no table")) : Promise.resolve("");
    };
    await removeWireguard(run, "mine");
    expect(changes).toEqual(expected);
  });
});
