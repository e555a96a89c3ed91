import * as fc from "fast-check";
import { hasDomain, isInScopes } from "./scopes";

it.each([
  ["pr-*", "services", "pr-12-web", true],
  ["pr-*", "services", "pr-12-web.27x0gfcqw3cmn.55ec502f", true],
  ["pr-*", "services", "pr-12-db--primary", true],
  ["pr-*", "jobs", "backup-pr-12-db", true],
  ["pr-*", "services", "pr-web", false],
  ["pr-*", "services", "pr--a-b", false],
  ["pr-*", "services", "pr.a-b", false],
  ["pr-*", "services", "backup-pr-12-db", false],
  ["pr-*", "eng/spark", "pr-12-web", false],
  ["staging", "volumes", "staging-db", true],
  ["staging", "volumes", "staging", false],
  ["staging", "volumes", "staging2-db", false],
  ["b*", "jobs", "backup-prod-db", false],
  ["c*", "jobs", "covey-backup.20270101T000000Z.0.1", false],
])("the scopes %s have, in %s, %s: %s", (pattern, role, name, has) => {
  expect(isInScopes([pattern], role, name)).toBe(has);
});

it("a scope has all its things, and none of a scope that begins otherwise", async () => {
  const word = fc.stringMatching(/^[a-c]{1,3}(-[a-c]{1,3}){0,2}$/);
  await fc.assert(
    fc.property(word, word, word, (scope, other, thing) => {
      expect(isInScopes([scope], "services", `${scope}-${thing}`)).toBe(true);
      const name = `${other}-${thing}`;
      expect(isInScopes([scope], "services", name)).toBe(name.startsWith(`${scope}-`));
    }),
    { seed: 1 },
  );
});

it.each([
  ["*.preview.example.org", "pr-1.preview.example.org", true],
  ["*.preview.example.org", "preview.example.org", false],
  ["*.preview.example.org", "xpreview.example.org", false],
  ["shop.example.org", "shop.example.org", true],
  ["shop.example.org", "a.shop.example.org", false],
])("the pattern %s has %s: %s", (pattern, domain, has) => {
  expect(hasDomain([pattern], domain)).toBe(has);
});
