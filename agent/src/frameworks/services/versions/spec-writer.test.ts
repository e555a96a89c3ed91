import { serviceSpec } from "../../../../test/samples/specs";
import { applyChange, type DesiredState, emptyDesiredState } from "../../../model/desired-state";
import type { FrameworkHost } from "../../../ports/framework";
import { SpecWriter } from "./spec-writer";

describe("a fact that the master adds to a service", () => {
  let state: DesiredState;
  let specs: SpecWriter;
  const mark = () => specs.add("web", (stored) => ({ ...stored, retired: true }));

  beforeEach(async () => {
    state = emptyDesiredState;
    const commit: FrameworkHost["commit"] = async (changes) => {
      await new Promise((resolve) => setImmediate(resolve));
      state = changes.reduce(applyChange, state);
    };
    specs = new SpecWriter({ commit, desired: () => state, settled: () => Promise.resolve() });
    await specs.put(serviceSpec("web"));
  });

  it("does not overwrite a change that is being written", async () => {
    await Promise.all([specs.put(serviceSpec("web", { image: "web:2" })), mark()]);
    expect(state.services["web"]).toMatchObject({ image: "web:2", retired: true });
  });

  it("does not bring back a service that is being deleted", async () => {
    await Promise.all([specs.delete("web"), mark()]);
    expect(state.services).toEqual({});
  });
});
