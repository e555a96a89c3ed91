/** Plans that let a running instance judge them. */
import { runCommand } from "../../src/client";
import { aService } from "./a-service";
import type { Driver, Model, Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.mock("../../src/client", () => ({
  ...jest.requireActual<object>("../../src/client"),
  runCommand: jest.fn(),
}));
jest.setTimeout(30_000);

let cluster: FakeCluster;
let service: Model;
let terraform: Driver;

beforeEach(async () => {
  ({ cluster, config: service, terraform } = await aService());
  service = { ...service, instances: 1, volumes: [{ volume: "data", target: "/data" }] };
});
afterEach(() => cluster.close());

/** undefined: no instance runs. */
function answer(exitCode: number | undefined, of = "web"): void {
  cluster.tasksOf.set(of, exitCode === undefined ? [] : [{ id: "t", state: "TASK_RUNNING" }]);
  jest.mocked(runCommand).mockResolvedValue({ exitCode: exitCode ?? 0, output: "It has PostGIS." });
}

async function plan(more: Model, prior?: Outcome): Promise<[image: unknown, said: string]> {
  const { planned, diagnostics } = await terraform.plan({ ...service, ...more }, prior);
  const said = diagnostics.map((one) => `${one.severity}: ${one.detail}`);
  return [(planned as Model | null)?.["image"], said.join("\n")];
}

const defaults = { image: "db:new", former_images: ["db:old"], may_change_image: ["ask"] };

it.each(["db:old", "built:on-top"])("moves data from %s only with a yes", async (image) => {
  let state = await terraform.apply({ ...service, image });
  for (const exitCode of [undefined, 1, undefined, 2]) {
    answer(exitCode);
    expect(await plan(defaults, state)).toEqual([image, expect.stringMatching(/^warning: /)]);
    state = await terraform.apply({ ...service, ...defaults }, state);
  }
  answer(0);
  expect(await plan(defaults, state)).toEqual(["db:new", ""]);
  state = await terraform.apply({ ...service, ...defaults }, state);
  answer(undefined);
  expect(await plan({ ...defaults, image: "db:mended" }, state)).toEqual(["db:mended", ""]);
});

it.each([
  [[0, 1, 0], "db:old"],
  [[0, 2], "db:old"],
  [[0, 0], "db:new"],
])("asks each member, because a replica may lag: %j", async (codes, image) => {
  const state = await terraform.apply({ ...service, image: "db:old" });
  cluster.tasksOf.set(
    "web",
    codes.map((_, n) => ({ id: `${n}`, state: "TASK_RUNNING" })),
  );
  jest
    .mocked(runCommand)
    .mockImplementation((_reach, task) =>
      Promise.resolve({ exitCode: codes[Number(task)]!, output: "No." }),
    );
  expect((await plan(defaults, state))[0]).toBe(image);
});

describe("the plan of a renamed system", () => {
  const renamed = {
    name: "shop-db",
    system: { kind: "Database", name: "shop", renamed_from: "store" },
  };

  it.each([defaults, { may_update: ["ask"] }])("asks the former service with %j", async (more) => {
    answer(1, "store-db");
    expect((await plan({ ...renamed, ...more }))[1]).toMatch(/^error: It has PostGIS/);
    answer(0, "store-db");
    expect((await plan({ ...renamed, ...more }))[1]).toBe("");
  });

  it("does not ask about an image that stays", async () => {
    answer(1, "store-db");
    expect(await plan({ ...renamed, ...defaults, image: "db:old" })).toEqual(["db:old", ""]);
  });
});
