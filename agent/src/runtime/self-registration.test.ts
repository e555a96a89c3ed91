import { MemoryCatalog } from "../../test/fakes/memory-catalog";
import { silentLog } from "../../test/fakes/silent-log";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { SelfRegistration } from "./self-registration";

const options = { node: "n1", address: "10.0.0.1", apiPort: 7440, version: "0.3.0" };

it("restores a removed entry whenever the node returns, also during a regular audit", async () => {
  for (let returnMs = 14_990; returnMs <= 15_020; returnMs++) {
    const clock = new VirtualClock();
    const catalog = new MemoryCatalog({ clock, node: "n1", latencyMs: 4 });
    const registration = new SelfRegistration({ clock, catalog, log: silentLog }, options);
    registration.start();
    await clock.advanceSettled(1000);
    void catalog.removeNode("n1");
    await clock.advanceSettled(returnMs - 1000);
    expect(catalog.passing("covey")).toEqual([]);
    registration.returned();
    await clock.advanceSettled(2000);
    expect([returnMs, catalog.entry("covey-agent-n1")?.id]).toEqual([returnMs, "covey-agent-n1"]);
  }
});
