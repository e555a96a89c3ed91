import { VirtualClock } from "../../../../test/fakes/virtual-clock";
import type { MemberStatus } from "../../../model/mesh/member";
import { followMembers, type MemberActs } from "./follow-members";

describe("this node's Consul is told what the mesh sees", () => {
  let clock: VirtualClock;
  let told: string[];
  let follow: ReturnType<typeof followMembers>;
  const server = "10.0.0.1";
  const acts: MemberActs = {
    lost: (address) => void told.push(`lost ${address}`),
    returned: (addresses) => void told.push(["back", ...addresses].join(" ")),
  };

  beforeEach(() => {
    clock = new VirtualClock();
    told = [];
    follow = followMembers(clock, acts, true);
  });

  function seen(address: string, status: MemberStatus): void {
    follow({ mesh: { address, port: 7442 }, voter: address === server }, status);
  }

  function miss(addresses: readonly string[], forMs: number): void {
    for (const address of addresses) seen(address, "suspect");
    clock.advance(forMs);
    for (const address of addresses) seen(address, "alive");
    clock.advance(1000);
  }

  it("a death, at once", () => {
    seen("10.0.0.2", "suspect");
    seen("10.0.0.2", "dead");
    expect(told).toEqual(["lost 10.0.0.2"]);
  });

  it("who is back after some seconds, three of those who come together", () => {
    miss(["10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.5"], 4000);
    expect(told).toEqual(["back 10.0.0.2 10.0.0.3 10.0.0.4"]);
    miss(["10.0.0.5"], 4000);
    expect(told).toHaveLength(2);
  });

  it("servers before other members", () => {
    miss(["10.0.0.2", "10.0.0.3", "10.0.0.4", server], 4000);
    expect(told).toEqual([`back ${server} 10.0.0.2 10.0.0.3`]);
  });

  it("on a node that is no server, to join only servers", () => {
    follow = followMembers(clock, acts, false);
    miss(["10.0.0.2"], 4000);
    miss(["10.0.0.2", server], 4000);
    expect(told).toEqual(["back", `back ${server}`]);
  });

  it("once in three seconds while members keep returning, and of the last one too", () => {
    const members = [...Array.from({ length: 99 }, (_, at) => `10.0.1.${at}`), server];
    for (const address of members) seen(address, "suspect");
    clock.advance(4000);
    for (const address of members) {
      seen(address, "alive");
      clock.advance(300);
    }
    clock.advance(3000);
    expect(told).toHaveLength(11);
    expect(told.at(-1)).toContain(`back ${server} `);
  });

  it("one that was dead and is back, too", () => {
    seen("10.0.0.2", "dead");
    clock.advance(9000);
    seen("10.0.0.2", "alive");
    clock.advance(1000);
    expect(told).toEqual(["lost 10.0.0.2", "back 10.0.0.2"]);
  });

  it("not who is new, was missed for a moment, or has left", () => {
    seen("10.0.0.2", "alive");
    miss(["10.0.0.2"], 1000);
    seen("10.0.0.2", "suspect");
    clock.advance(9000);
    seen("10.0.0.2", "left");
    seen("10.0.0.2", "alive");
    clock.advance(1000);
    expect(told).toEqual([]);
  });
});
