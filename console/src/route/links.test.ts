import { links, segmentsOf } from "./links";

it.each(["eng/web", "a b?c#d", "<img>", "100%"])("keeps the name %s in one segment", (name) => {
  const { pathname } = new URL(links.role(name), "https://node");
  expect(segmentsOf(pathname)).toEqual(["roles", name]);
});

it("knows the overview with and without a slash", () => {
  expect([segmentsOf("/console"), segmentsOf("/console/")]).toEqual([[], []]);
});

it.each(["/v1/services", "/consoles", "/console/%E0"])("leaves %s to others", (path) => {
  expect(segmentsOf(path)).toBeUndefined();
});
