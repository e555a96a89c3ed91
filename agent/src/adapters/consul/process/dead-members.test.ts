import { formerServers, type RaftServer, type SerfMember } from "./dead-members";

/** `off` is dead in gossip, `unknown` was off since a cold start, and `new` has no vote yet. */
type State = "runs" | "new" | "off" | "unknown" | "client";

function removed(
  declared: readonly number[],
  states: readonly State[],
  hostOf = (node: number) => `10.0.0.${node}`,
): string[] {
  const servers = states.map((state, index): RaftServer => ({
    ID: `id${index + 1}`,
    Node: state === "unknown" || state === "client" ? "(unknown)" : `n${index + 1}`,
    Address: `10.0.0.${index + 1}:8300`,
    Voter: state !== "new",
  }));
  const members = states.flatMap((state, index): SerfMember[] => {
    const Tags = { id: `id${index + 1}`, role: state === "client" ? "node" : "consul" };
    return state === "unknown"
      ? []
      : [{ Name: `n${index + 1}`, Status: state === "off" ? 4 : 1, Tags }];
  });
  const voters = Object.fromEntries(declared.map((node) => [`n${node}`, hostOf(node)]));
  return formerServers(servers, members, voters).map(({ ID }) => ID);
}

describe("a server of Consul", () => {
  it.each<[string, number[], State[]]>([
    ["is off", [1, 2, 3], ["off", "runs", "runs"]],
    ["has been off since a cold start", [1, 2, 3], ["unknown", "runs", "runs"]],
    ["is dead, and its successor has not come", [2, 3, 4], ["off", "runs", "runs"]],
    ["is dead, and its successor has no vote yet", [2, 3, 4], ["off", "runs", "runs", "new"]],
    ["runs, but is not yet declared on this node", [1, 2, 3], ["runs", "runs", "runs", "runs"]],
    [
      "is off, and this node has missed the deploy that added it",
      [2, 3, 9],
      ["off", "runs", "runs"],
    ],
  ])("keeps its vote if it %s", (_, declared, states) => {
    expect(removed(declared, states)).toEqual([]);
  });

  it.each<[string, number[], State[]]>([
    ["is dead and replaced", [2, 3, 4], ["off", "runs", "runs", "runs"]],
    ["was replaced after a cold start", [2, 3, 4], ["unknown", "runs", "runs", "runs"]],
    ["was replaced while another is off", [2, 3, 4], ["unknown", "unknown", "runs", "runs"]],
    ["has become a client, whatever this node declares", [1, 2, 3], ["client", "runs", "runs"]],
  ])("loses its vote if it %s", (_, declared, states) => {
    expect(removed(declared, states)).toEqual(["id1"]);
  });

  it("that is declared by a DNS name keeps its vote while it cannot be told from a replaced one", () => {
    const named = (node: number): string => `n${node}.example`;
    expect(removed([2, 3, 4], ["unknown", "unknown", "runs", "runs"], named)).toEqual([]);
    expect(removed([2, 3, 4], ["unknown", "runs", "runs", "runs"], named)).toEqual(["id1"]);
  });
});
