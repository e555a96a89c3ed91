import type { ServiceSpec } from "../../../model/service";
import { withLoginsOf } from "./present-logins";

const [old, now] = ["a".repeat(64), "b".repeat(64)];

function client(user: string, password: string, own: string, bucket = "media"): ServiceSpec {
  const URL = `http://${user}:${password}@s3-url.uses.internal:3900/${bucket}`;
  const values = { URL, ID: user, KEY: password, OWN: own };
  const secrets = Object.entries(values).map(([name, value]) => ({ name, value, digest: value }));
  const spec = { links: { "s3-url.uses.internal": "files" }, provision: { secrets } };
  return spec as unknown as ServiceSpec;
}

const earlier = client("GK1", old, "earlier");

it("a rollback keeps a user that a rotation has changed with its password, and no other secret", () => {
  const renewed = withLoginsOf(client("GK2", now, "present"), earlier, new Set([now]));
  expect(renewed).toEqual(client("GK2", now, "earlier"));
});

it("a rollback goes back to a login that still works", () => {
  expect(withLoginsOf(client("GK2", now, "present"), earlier, new Set([old, now]))).toBe(earlier);
});

it("a rollback goes back to the URL and the user that were for another bucket", () => {
  const renewed = withLoginsOf(client("GK2", now, "present", "other"), earlier, new Set([now]));
  const [url, user] = earlier.provision?.secrets ?? [];
  expect(renewed.provision?.secrets?.slice(0, 2)).toEqual([url, user]);
});

it("a rollback goes back to a user whose password a person has chosen", () => {
  const chosen = client("ann", "old", "earlier");
  expect(withLoginsOf(client("bob", "new", "present"), chosen, new Set(["new"]))).toBe(chosen);
});
