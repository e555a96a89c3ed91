import type { ServiceSpec } from "../../../model/service";
import { withUsersOf } from "./generated-users";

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
  const renewed = withUsersOf(client("GK2", now, "present"), earlier, new Set([now]));
  expect(renewed).toEqual(client("GK2", now, "earlier"));
});

it.each([
  ["still works", client("GK2", now, "present"), [old, now]],
  ["was for another bucket", client("GK2", now, "present", "other"), [now]],
])("a rollback goes back to a login that %s", (_, present, live) => {
  expect(withUsersOf(present, earlier, new Set(live))).toBe(earlier);
});
