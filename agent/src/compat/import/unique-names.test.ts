import * as fc from "fast-check";
import { image, imported } from "../../../test/samples/compose-project";
import { marathonProgram } from "./marathon/marathon-program";

const long = "a-service-whose-name-is-longer-than-a-label-may-be";

/** The name of the volume that each service mounts at /data, and the service's own. */
function namesOf(sources: readonly (readonly [service: string, source: string])[]) {
  const services = sources.map(
    ([name, source]) => [name, { image, user: name, volumes: [`${source}/data`] }] as const,
  );
  const { flat } = imported(Object.fromEntries(services), { volumes: { data: {}, "a-data": {} } });
  const statements = flat.split(/(?=cluster\.add)/);
  const named = sources.map(([name]) => {
    const own = statements.find((one) => one.includes(`user: "${name}"`)) ?? "";
    const variable = /(\w+)\.at\(/.exec(own)?.[1] ?? "";
    const volume = new RegExp(`const ${variable} = cluster.addVolume\\( ?"(.*?)"`).exec(flat)?.[1];
    return [name, { service: /"(.*?)"/.exec(own)?.[1], volume }] as const;
  });
  return Object.fromEntries(named);
}

describe("names of a compose project", () => {
  const all = [
    ["a", "./a/data:"],
    ["b", "./b/data:"],
    ["c", "./x/b/data:"],
    ["d", "/srv/a/data:"],
    ["e", "data:"],
    ["f", "a-data:"],
    ["g", "./Data:"],
    ["h-1", ""],
    ["h_1", ""],
  ] as const;

  it("do not depend on the order, and a further service takes no other's volume", async () => {
    const property = fc.property(fc.shuffledSubarray([...all], { minLength: 2 }), (some) => {
      const [before, after] = [namesOf(some.slice(1)), namesOf(some)];
      expect(namesOf(some.toReversed())).toEqual(after);
      const owners = new Map(Object.entries(after).map(([name, { volume }]) => [volume, name]));
      expect(owners.size).toBe(some.length);
      for (const [name, { volume }] of Object.entries(before))
        expect([name, undefined]).toContain(owners.get(volume));
    });
    await fc.assert(property, { seed: 85, numRuns: 30 });
  });

  it("stay plain where they are unambiguous", () => {
    expect(namesOf([["web_1", "./web/data:"]])).toEqual({
      web_1: { service: "shop-web-1", volume: "shop-data" },
    });
  });

  it("show the folder where they are ambiguous, and the summary says how to keep the data", () => {
    const { summary, flat } = imported({
      web: { image, volumes: ["./web/data:/data"] },
      blog: { image, volumes: ["./blog/data:/data"] },
    });
    expect(flat.match(/(?<=addVolume\(")[\w-]+/g)).toEqual([
      expect.stringMatching(/^shop-web-data-\w{4}$/),
      expect.stringMatching(/^shop-blog-data-\w{4}$/),
    ]);
    expect(summary).toContainEqual(
      expect.stringMatching(/^TODO volume web\/data, volume blog\/data: name: .*set renamedFrom/),
    );
  });

  it("of long services and their images do not depend on the order", () => {
    const services = ["one", "two"].map(
      (end) => [`${long}-${end}`, { build: `${end}/app`, user: end }] as const,
    );
    const names = (some: typeof services) =>
      imported(Object.fromEntries(some))
        .flat.split("cluster.addService")
        .slice(1)
        .map((one) => [/user: "(\w+)"/.exec(one)?.[1], ...(one.match(/"shop-.*?"/g) ?? [])].join())
        .sort();
    expect(names(services.toReversed())).toEqual(names(services));
    expect(names(services)).toHaveLength(2);
  });
});

it("volumes of Marathon's apps with long ids do not depend on the order", () => {
  const apps = ["one", "two"].map((end, index) => ({
    id: `${long}-${end}`,
    container: {
      docker: { image },
      volumes: [
        { containerPath: "data", persistent: { size: 100 + index } },
        { containerPath: "/data", hostPath: "data" },
      ],
    },
  }));
  const volumes = (json: unknown) =>
    marathonProgram({ name: "apps.json", json })
      .program.match(/addVolume\([^)]*\)/g)
      ?.sort();
  expect(volumes(apps.toReversed())).toEqual(volumes(apps));
  expect(volumes(apps)).toHaveLength(2);
});
