import type { StatusView } from "../contract/index";
import { showStatus } from "./show";

const status: StatusView = {
  cluster: "shop",
  datacenter: "dc1",
  node: "a",
  version: "1",
  term: 1,
  master: undefined,
  voters: [],
  members: { alive: 1, suspect: 0, dead: 0, left: 0 },
  consul: undefined,
  docker: undefined,
};

describe("the status line about the network", () => {
  it("is absent without encryption", () => {
    expect(showStatus(status)).not.toContain("NETWORK");
  });

  it.each([
    ["encrypted", [], "encrypted"],
    ["incomplete", ["b", "c"], "plain traffic is possible; waiting for b, c"],
    ["switching-off", ["b"], "switching to plain traffic; waiting for b"],
  ] as const)("explains the state %s", (state, waitsFor, line) => {
    const shown = showStatus({ ...status, encryption: { state, waitsFor } });
    expect(/^NETWORK +(.*)$/m.exec(shown)?.[1]).toBe(line);
  });
});
