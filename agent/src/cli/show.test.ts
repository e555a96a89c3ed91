import { serviceSpec } from "../../test/samples/specs";
import { sampleService } from "../../test/samples/views";
import type { StatusView } from "../contract/index";
import { showServices, showStatus } from "./show";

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

it("the list of services shortens the digest of a built image, and of no other", () => {
  const digest = `sha256:${"3f".repeat(32)}`;
  const shownFor = (image: string) => showServices([sampleService(serviceSpec("web", { image }))]);
  expect(shownFor(`covey.invalid/app@${digest}`)).toMatch(/^web +app@3f3f3f3f3f3f /m);
  expect(shownFor(`nginx@${digest}`)).toContain(`nginx@${digest}`);
});
