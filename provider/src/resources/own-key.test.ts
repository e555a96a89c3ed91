import { accessOf, clusterAttributeOf, isSameCluster, useOwnKey } from "./cluster-client";
import { seedOf } from "./keys/access-key";

const facts = {
  cluster: "shop",
  endpoints: ["https://a:7440"],
  ca: "CA",
  token: "covey1t.own.common",
};
const key = `covey1p.${btoa(JSON.stringify(facts))}`;

test("a cluster's name stands for the provider's key, which never enters the state", () => {
  useOwnKey(key);
  expect(accessOf(clusterAttributeOf(key))).toEqual(facts);
  expect(seedOf(accessOf("shop"))).toBe("common");
  expect(() => accessOf(key)).toThrow("Invalid access key");
});

test.each([
  [undefined, "has no principal's key"],
  [key, "belongs to cluster 'shop'"],
  [key.slice(0, 30), "is damaged"],
])("nothing is planned for a cluster without its key (%#)", (own, reason) => {
  useOwnKey(own);
  expect(() => isSameCluster("other", "shop")).toThrow(reason);
});
