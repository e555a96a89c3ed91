import { App, TerraformStack } from "cdktf";
import { Constraint, textVariable } from "./index";

describe("a constraint on addresses", () => {
  const nodes = [1, 2, 11].map((last) => ({ name: `n${last}`, address: `10.0.0.${last}` }));

  it("names the nodes whose whole address matches", () => {
    expect(Constraint.atAddress(nodes, "10.0.0.[12]")).toEqual(Constraint.like("node", "n1|n2"));
    expect(Constraint.notAtAddress(nodes, "10.0.0.1")).toEqual(Constraint.unlike("node", "n1"));
  });

  it("keeps instances off no node if the address is not in the cluster", () => {
    expect(Constraint.notAtAddress(nodes, "10.9.9.9").value).toBe("(?:)");
  });

  it("is refused if it leaves no node", () => {
    expect(() => Constraint.atAddress(nodes, "10.9.9.9")).toThrow(
      /no node's address matches '10.9.9.9'.*10.0.0.1, 10.0.0.2/,
    );
  });

  it("is refused if an address is known only at the deploy", () => {
    const address = textVariable(new TerraformStack(new App(), "stack"), "address");
    expect(() => Constraint.notAtAddress([{ name: "late", address }], "10.0.0.1")).toThrow(
      "known before the deploy",
    );
  });
});
