/** A cluster without `network` keeps exactly what it has. constructs/test/released.test.ts compares the plans. */
import released from "../../test/samples/without-network-0.4.0.json";
import { linkFacts, place, tasks, tunnelFacts } from "../../test/samples/without-network";
import { createOptions } from "../adapters/docker/create-options";
import { settingsOf } from "../node/encryption/settings";
import { rulesOf } from "../node/links/rules";

it("sets the rules of links as release 0.4.0 does", () => {
  expect(rulesOf(place, linkFacts).split("\n")).toEqual(released.links);
});

it("sets the tunnel's rules as release 0.4.0 does, and routes no range", () => {
  const { packetRules, ranges } = settingsOf(tunnelFacts, { privateKey: "", publicKey: "a" });
  expect([packetRules.split("\n"), ranges]).toEqual([released.tunnel, []]);
});

it("creates containers as release 0.4.0 does", () => {
  expect(tasks.map((spec) => createOptions(spec, place))).toEqual(released.containers);
});
