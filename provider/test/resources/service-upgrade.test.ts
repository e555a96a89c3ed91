/** Plans of an unchanged program with a newer Covey. */
import { UNKNOWN } from "../../src/plugin";
import { aService } from "./a-service";
import type { Driver, Model, Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let service: Model;
let terraform: Driver;

beforeEach(async () => {
  ({ cluster, config: service, terraform } = await aService());
  service = { ...service, instances: 1, volumes: [{ volume: "data", target: "/data" }] };
});
afterEach(() => cluster.close());

async function plan(more: Model, prior?: Outcome): Promise<Model & { said: string }> {
  const { planned, diagnostics } = await terraform.plan({ ...service, ...more }, prior);
  const said = diagnostics.map((one) => `${one.severity}: ${one.summary}: ${one.detail}`);
  return { ...(planned as Model), said: said.join("\n") };
}

describe("a changed default image", () => {
  const defaults = { image: "bus:3", former_images: ["bus:2", "bus:1"] };
  const running = (image: string): Promise<Outcome> => terraform.apply({ ...service, image });

  it.each(defaults.former_images)(
    "leaves a service on %s, and says how to upgrade",
    async (image) => {
      const before = await running(image);
      expect(await plan(defaults, before)).toMatchObject({
        image,
        effect: "nothing restarts",
        said: expect.stringMatching(/^warning: .* stays on bus:\d.* image: "bus:3"/) as unknown,
      });
      const kept = await terraform.read(await terraform.apply({ ...service, ...defaults }, before));
      expect(kept.state).toMatchObject({ image, version: before.state?.["version"] });
      expect(await terraform.isSettled({ ...service, ...defaults }, kept)).toBe(true);
      expect(await plan({ ...defaults, memory_mib: 99 }, kept)).toMatchObject({ image });
      expect(await plan({ image: "bus:3" }, kept)).toMatchObject({ image: "bus:3", said: "" });
    },
  );

  it.each(["bus:3", "own:1"])("applies to a service that has had %s", async (image) => {
    expect(await plan(defaults, await running(image))).toMatchObject({ image: "bus:3", said: "" });
  });

  it("applies to a new service", async () => {
    expect(await plan(defaults)).toMatchObject({ image: "bus:3", said: "" });
  });

  it("is refused if it is known only later", async () => {
    const { said } = await plan({ ...defaults, image: UNKNOWN }, await running("bus:1"));
    expect(said).toMatch(/^error: .*known only later/);
  });

  const warning = /^warning: .* starts bus:3 on existing data.*bus:2 or bus:1/;

  it.each([{ renamed_from: "old" }, { restore_from: { repository: "/backups", password: "p" } }])(
    "is warned of if a new service's volume has %j",
    async (more) => {
      const volume = { name: "data", cluster: service["cluster"], size_mib: 64, ...more };
      await terraform.planOf("covey_volume", volume);
      expect((await plan(defaults)).said).toMatch(warning);
    },
  );

  it("is warned of if a destroy has left the data", async () => {
    cluster.problems = [{ status: 200, members: [{ node: "n1" }] }];
    expect((await plan(defaults)).said).toMatch(warning);
  });
});
