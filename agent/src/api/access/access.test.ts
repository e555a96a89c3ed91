import * as fc from "fast-check";
import { mayIn, rights, type Principal } from "../../model/principal";
import type { KnownPrincipals } from "./access";
import { principalAccess, wholeAccess } from "./access";

const spark: Principal = {
  name: "spark",
  rights: { register: ["eng"], read: ["/"], operate: ["ads"] },
  tokens: [],
  certificates: [],
};

describe("a right in a role", () => {
  test.each([
    ["register", "eng", true],
    ["register", "eng/web", true],
    ["register", "engine", false],
    ["register", "*", false],
    ["launch", "eng", false],
    ["read", "*", true],
    ["read", "anything/else", true],
    ["read", "/", true],
    ["operate", "/", false],
    ["operate", "ads", true],
    ["teardown", "ads/banner", true],
  ] as const)("%s in %s: %s", (right, role, may) => {
    expect(mayIn(spark, right, role)).toBe(may);
  });

  test("that is granted for all roles applies to each", async () => {
    const role = fc.stringMatching(/^[a-z]{1,5}(\/[a-z]{1,5}){0,3}$/);
    await fc.assert(
      fc.property(role, fc.constantFrom(...rights), (where, right) => {
        expect(mayIn({ ...spark, rights: { [right]: ["/"] } }, right, where)).toBe(true);
        expect(mayIn({ ...spark, rights: {} }, right, where)).toBe(false);
      }),
    );
  });
});

describe("access", () => {
  let known: Principal | undefined;
  const book: KnownPrincipals = {
    named: () => known,
    withToken: () => undefined,
    withCertificate: () => undefined,
  };
  beforeEach(() => (known = spark));

  test("is refused with the principal, the action, the rule and the way out", () => {
    const access = principalAccess("spark", book);
    expect(() => access.demand("launch", "eng", "launch tasks there")).toThrow(
      "principal 'spark' may not launch tasks there: it needs the right 'launch' in role 'eng', and has it in ads. An operator grants it with 'covey principals set' or covey_framework",
    );
  });

  test("ends as soon as the right is revoked", () => {
    const access = principalAccess("spark", book);
    expect(access.may("register", "eng")).toBe(true);
    known = undefined;
    expect(access.may("register", "eng")).toBe(false);
  });

  test("with the cluster's token is unlimited", () => {
    expect(wholeAccess().may("operate", "/")).toBe(true);
  });
});
