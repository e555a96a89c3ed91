import { domainOf } from "./name";
import { programOf } from "./program";

it.each([
  ["Shop.Example.org", "shop.example.org"],
  ["https://shop.example.org/", "shop.example.org"],
  ["shop.example.org.", "shop.example.org"],
  ["bücher.example", "xn--bcher-kva.example"],
])("takes %s as a domain", (typed, domain) => {
  expect(domainOf(typed)).toBe(domain);
});

it.each(["", "shop", "*.example.org", 'a".org'])("refuses the domain '%s'", (typed) => {
  expect(() => domainOf(typed)).toThrow("must be a domain");
});

it("writes a program whose service has the domain", () => {
  const wish = { name: "shop", engine: "cdktf", machines: [], taken: [] } as const;
  expect(programOf({ ...wish, domain: "a.org" })).toMatch(
    /addLoadBalancer\("front"\);.*addService\("web", .*domains: \["a.org"\],\n\}/s,
  );
});
