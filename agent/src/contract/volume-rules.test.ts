import { serviceSchema } from "./service";

function refusal(...mounts: object[]): string {
  const volumes = mounts.map((more, index) => ({ volume: "data", target: `/${index}`, ...more }));
  const web = { name: "web", image: "web:1", instances: 1, cpus: 0.1, memMiB: 32, volumes };
  return serviceSchema.safeParse(web).error?.message ?? "";
}

it.each(["a", "./a/", "a//b", ".", "..a/b..", "-ä b"])(
  "takes the subpath '%s', also twice",
  (subpath) => {
    expect(refusal({ subpath }, { subpath, readOnly: true }, {})).toBe("");
  },
);

it.each(["", "/a", "..", "../a", "a/..", "a/../b", "a\r/../..", "a\n", "a\0"])(
  "refuses the subpath %j",
  (subpath) => {
    expect(refusal({ subpath })).toContain("a path within the volume");
  },
);

it("refuses mounts that contradict each other", () => {
  expect(refusal({}, { snapshot: true })).toContain("with and without snapshot");
  expect(refusal({ snapshot: true, copyFromImage: true })).toContain(
    "cannot get the image's files",
  );
  expect(refusal({}, { target: "/0/" })).toContain("has the path '/0' already");
});
