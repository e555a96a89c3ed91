import { linkAddress, linkRange } from "./link-address";

describe("the address of a link", () => {
  const all = Array.from({ length: 5000 }, (_, index) => linkAddress("c", "n1", `db-${index}`));

  it("lies in the reserved range, and is neither a network's nor a broadcast", () => {
    const octets = (index: number) => all.map((one) => Number(one.split(".")[index]));
    expect([Math.min(...octets(0)), Math.max(...octets(0))]).toEqual([241, 254]);
    // The firewall closes this range.
    expect(linkRange).toBe("241.0.0.0-254.255.255.255");
    expect([Math.min(...octets(3)), Math.max(...octets(3))]).toEqual([1, 254]);
  });

  it("differs between targets, nodes and clusters", () => {
    const others = [linkAddress("c", "n2", "db-0"), linkAddress("d", "n1", "db-0")];
    expect(new Set([...all, ...others]).size).toBe(all.length + others.length);
  });
});
