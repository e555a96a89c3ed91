import { synthesized } from "../test/synthesized";

it("a volume or a data system opts out of its standby copy, or sets its interval", () => {
  const find = synthesized((cluster) => {
    cluster.addVolume("usual", { size: "1GiB" });
    cluster.addVolume("rare", { size: "1GiB", standby: { every: "10m" } });
    cluster.addValkey("cache", { members: 1, standby: false });
  });
  const terms = ["usual", "rare", "cache"].map((name) => find("volume", name));
  expect(terms.map((one) => [one["standby"], one["standby_every_ms"]])).toEqual([
    [undefined, undefined],
    [undefined, 600_000],
    [false, undefined],
  ]);
});
