import { rankPlaces } from "./rank";

const places = [
  { kind: "task", label: "web.v1.3f" },
  { kind: "service", label: "shop", keywords: "web-image:1" },
  { kind: "service", label: "old-web" },
  { kind: "service", label: "web logs" },
  { kind: "service", label: "web" },
  { kind: "job", label: "backup" },
].map((place) => ({ ...place, href: "" }));

const found = (query: string): string[] => rankPlaces(places, query, 10).map(({ label }) => label);

it("ranks a name before its beginning, a part of it, keywords and tasks", () => {
  expect(found("Web")).toEqual(["web", "web logs", "old-web", "shop", "web.v1.3f"]);
});

it("takes words in any order, and the kind as one of them", () => {
  expect([found(" logs web "), found("job")]).toEqual([["web logs"], ["backup"]]);
});
