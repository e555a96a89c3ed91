import { lastingRules } from "./lasting-rules";

const nft = (table: string, chain: string) => (rule: string) =>
  `table ip ${table} {\n\tchain ${chain} {\n\t\t${rule}\n\t}\n}\n`;
const legacy = (table: string) => (rule: string) =>
  `# Generated at ${rule.length}\n*${table}\n:INPUT ACCEPT [${rule.length}:0]\n${rule}\nCOMMIT\n`;
const isChange = (rule: string, listing: (rule: string) => string): boolean =>
  lastingRules(listing(rule), ["br-1"]) !== lastingRules(listing(""), ["br-1"]);

test.each([
  ['iifname != "docker0" tcp dport 31000 dnat to 172.17.0.2:80', nft("nat", "DOCKER")],
  ["ip saddr 172.17.0.2 ip daddr 172.17.0.2 tcp dport 80 masquerade", nft("nat", "POSTROUTING")],
  ['iifname != "docker0" ip daddr 172.17.0.2 counter drop', nft("raw", "PREROUTING")],
  ["ip daddr 241.0.0.1 tcp dport 80 goto to_0", nft("covey_shop_n1_links", "routes")],
  ['oifname "br-1" counter jump DOCKER', nft("filter", "FORWARD")],
  ["-A DOCKER -d 172.17.0.2/32 -p tcp --dport 80 -j ACCEPT", legacy("filter")],
  ["-A f2b-sshd -s 203.0.113.9/32 -j REJECT", legacy("filter")],
])("'%s' is ordinary work", (rule, listing) => {
  expect(isChange(rule, listing)).toBe(false);
});

test("the chains of another network in Docker's nftables backend are ordinary work", () => {
  const ofBridge = (bridge: string) =>
    nft(
      "docker-bridges",
      `filter-forward-in__${bridge}`,
    )('counter drop comment "UNPUBLISHED PORT DROP"');
  const empty = "table ip docker-bridges {\n}\n";
  expect(lastingRules(ofBridge("br-1"), ["br-1"])).toBe(lastingRules(empty, []));
  expect(lastingRules(ofBridge("docker0"), ["br-1"])).toContain("UNPUBLISHED PORT DROP");
});

test.each([
  ["udp dport 53 drop", nft("filter", "INPUT")],
  ["tcp dport 80 drop", nft("filter", "DOCKER-USER")],
  ['oifname != "docker0" ip saddr 172.17.0.0/16 masquerade', nft("nat", "POSTROUTING")],
  [":FORWARD DROP [0:0]", legacy("filter")],
])("'%s' is a change", (rule, listing) => {
  expect(isChange(rule, listing)).toBe(true);
});
