import * as fc from "fast-check";
import { holdsAny } from "./former-secrets";

const secret = (value: string) => [{ name: "password", value, digest: "" }];
const holds = (text: string, former: string, env = {}) =>
  holdsAny({ env, provision: { secrets: secret(text) } }, secret(former), secret("n3w-pass"));

it.each<[string, (password: string) => string]>([
  ["alone", (one) => one],
  [
    "in a URL",
    (one) => `postgresql://shop:${encodeURIComponent(one)}@db:5432/shop?sslmode=disable`,
  ],
  [
    "in a URL's query",
    (one) => `jdbc:postgresql://db/shop?password=${encodeURIComponent(one)}&a=b`,
  ],
  ["in .pgpass", (one) => `db:5432:shop:shop:${one.replaceAll(/[:\\]/g, "\\$&")}`],
  ["in JSON", (one) => JSON.stringify({ password: one })],
  ["in SQL", (one) => `password '${one.replaceAll("'", "''")}'`],
])("finds any password %s", async (_, written) => {
  const signs = fc.string({ unit: fc.constantFrom(..."aZ9 :@/'\"\\$&?#ü".split("")) });
  const passwords = signs.map((one) => `x${one}`).filter((one) => !one.includes("://"));
  await fc.assert(
    fc.property(passwords, (one) => holds(written(one), one)),
    { seed: 1 },
  );
});

it.each([
  ["shop", "postgresql://shop:other@shop:5432/shop"],
  ["redis", "redis://default:other@cache"],
  ["default", "redis://default:other@cache"],
  ["shop", "db:5432:shop:shop:n3w-pass"],
  ["shop", "shopping"],
])("does not take the name '%s' in %s for the password", (former, text) => {
  expect(holds(text, former, { DATABASE: former, PGUSER: former })).toBe(false);
});

it.each([{ PGPASSWORD: "shop" }, { DB: "postgres://shop:shop@db/shop" }])(
  "finds it in %j",
  (env) => {
    expect(holds("", "shop", env)).toBe(true);
  },
);
