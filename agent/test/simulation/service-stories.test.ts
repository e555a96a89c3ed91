/**
 * The snapshot tells what the services' scheduler does in five stories. If a change alters a decision on
 * purpose, run jest with `-u`, and read the snapshot's difference: it is the change as users will see it.
 */
import type { ServiceSpec } from "../../src/model/service";
import { Narrator } from "./service-narrator";

afterEach(() => jest.restoreAllMocks());

test("a job runs before each update, but not before a rollback", async () => {
  const story = await Narrator.with("n1", "n2", "n3");
  const release = async (tag: number) => {
    await story.bench.put({ name: "migrate", image: `migrate:${tag}` });
    await story.deploy(`web:${tag}`, { instances: 2, beforeUpdate: "migrate" });
  };
  await story.scene("The first release is deployed", 2, () => release(1));
  await story.scene("Its job succeeds", 20, () => story.end("migrate:1", 0));
  await story.scene("The second release is deployed", 2, () => release(2));
  await story.scene("An old instance fails while the job runs", 5, () => story.end("web:1", 1));
  await story.scene("The job fails", 20, () => story.end("migrate:2", 1));
  await story.scene("The third release is deployed", 2, () => release(3));
  await story.scene("Its job succeeds", 40, () => story.end("migrate:3", 0));
  await story.scene("A person rolls back", 40, () =>
    story.bench.settled(story.services.rollbackService("web", undefined)),
  );
  expect(story.text).toMatchSnapshot();
});

test("a release that crashes is rolled back, unless the service forbids that", async () => {
  const story = await Narrator.with("n1", "n2", "n3");
  const crashes = (image: string) => async () => {
    for (let round = 0; round < 3; round++) {
      await story.bench.pass(2500);
      await story.end(image, 1);
    }
  };
  await story.scene("Three instances are deployed", 20, () =>
    story.deploy("web:1", { instances: 3 }),
  );
  await story.scene("A bad release is deployed", 0, () => story.deploy("web:2", { instances: 3 }));
  await story.scene("The master changes", 0, () => story.bench.changeMaster());
  await story.scene("The release crashes three times", 20, crashes("web:2"));
  await story.scene("It is deployed again, with 'rollback: false'", 0, () =>
    story.deploy("web:2", { instances: 3, rollback: false }),
  );
  await story.scene("It crashes three times, and then runs", 90, crashes("web:2"));
  expect(story.text).toMatchSnapshot();
});

test("a canary waits for a person, or for its watch", async () => {
  const story = await Narrator.with("n1", "n2", "n3");
  const manual = { instances: 3, update: { canary: 1, promote: "manual" } } as const;
  await story.scene("Three instances are deployed", 20, () => story.deploy("web:1", manual));
  await story.scene("A canary is deployed", 60, () => story.deploy("web:2", manual));
  await story.scene("Another canary takes its place", 60, () => story.deploy("web:3", manual));
  await story.scene("An instance of the first version fails", 20, () => story.end("web:1", 1));
  await story.scene("A person promotes the canary", 60, () =>
    story.bench.settled(story.services.promoteService("web")),
  );
  await story.scene("A canary is deployed that is watched for 30 s", 90, () =>
    story.deploy("web:4", { instances: 3, update: { canary: 1, watchMs: 30_000 } }),
  );
  expect(story.text).toMatchSnapshot();
});

test("an update makes room in a full cluster, but not on a broken node", async () => {
  const story = await Narrator.with("n1", "n2", "n3");
  const large = { instances: 3, cpus: 2.5 };
  await story.scene("Each node gets an instance that takes over half of it", 20, () =>
    story.deploy("web:1", large),
  );
  await story.scene("n3 fails its self-test, and a release is deployed", 40, () => {
    story.setBroken("n3", true);
    return story.deploy("web:2", large);
  });
  await story.scene("n3 is repaired", 30, () => story.setBroken("n3", false));
  await story.scene("A release is deployed that fits on no node", 90, () =>
    story.deploy("web:3", { ...large, cpus: 8 }),
  );
  expect(story.text).toMatchSnapshot();
});

test("instances leave a node that is lost or drained, each in the way of its kind", async () => {
  const story = await Narrator.with("n1", "n2", "n3");
  const { bench } = story;
  const notOnN2 = { attribute: "node", operator: "UNLIKE", value: "n2" } as const;
  const onN1 = { attribute: "node", operator: "LIKE", value: "n1" } as const;
  const kinds: Record<string, Partial<ServiceSpec>> = {
    "web:1": { instances: 3, cpus: 1 },
    "each:1": { everywhere: true },
    "filler:1": { cpus: 1.5, constraints: [onN1] },
    "only:1": { exclusive: true, cpus: 1.5, constraints: [notOnN2] },
  };
  await story.scene("Four services are deployed, and 'only' is exclusive", 20, async () => {
    for (const [image, changes] of Object.entries(kinds)) await story.deploy(image, changes);
  });
  await story.scene("n3 is lost", 0, () => bench.lose("n3"));
  await story.scene("n3 returns", 60, () => bench.find("n3"));
  await story.scene("n3 is drained, and no other node has room for 'only'", 30, () =>
    bench.settled(bench.control.drain("n3", 200_000)),
  );
  await story.scene("'filler' is removed", 30, () =>
    bench.settled(story.services.deleteService("filler")),
  );
  await story.scene("The drain is called off", 60, () =>
    bench.settled(bench.control.undrain("n3")),
  );
  expect(story.text).toMatchSnapshot();
});
