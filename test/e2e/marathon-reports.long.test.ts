/** Faults that users have reported of Marathon, tried on a real cluster. Numbers are its issues. */
import { buildTestImage, testImage } from "../../agent/test/docker/engine";
import { run } from "../../scripts/command";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";
import { Door } from "./door";
import { type App, marathonScript, patiently, taskIds } from "./marathon-script";

jest.setTimeout(300_000);

const net = "127.78.141";
const listen = `${net}.10:8080`;
const cluster = new LocalAgents({ title: "marathon-reports", net, preset: "lan" });
const door = new Door(cluster, listen);
const { ask, appOf, deployed } = marathonScript(listen);

const app = (id: string, more: object = {}) => ({
  id,
  cmd: "exec sleep 3600",
  cpus: 0.01,
  mem: 8,
  taskKillGracePeriodSeconds: 0,
  container: { type: "DOCKER", docker: { image: testImage } },
  ...more,
});
const tooLarge = { mem: 1_000_000 };

async function put(id: string, change: object, query = ""): Promise<App> {
  await ask("PUT", `apps${id}${query}`, change);
  return deployed(id);
}

/** Waits until Docker runs this many containers of the service. */
async function expectContainers(service: string, count: number): Promise<void> {
  await waitFor({ what: `${count} containers of ${service}`, ...patiently }, async () => {
    const ids = await run("docker", ["ps", "-q", "--filter", `name=covey-${service}\\.`]);
    expect(ids.split("\n").filter(Boolean)).toHaveLength(count);
    return true;
  });
}

async function allDone(): Promise<void> {
  await waitFor({ what: "all deployments", ...patiently }, async () => {
    expect(await ask("GET", "deployments")).toEqual([]);
    return true;
  });
}

beforeAll(async () => {
  buildTestImage();
  await cluster.startAll();
  await door.open((await cluster.master()).name);
});

afterAll(async () => {
  await door.close();
  await cluster.close();
});

it("a list creates its apps, and scaling keeps their container (#5211, #221)", async () => {
  await ask("PUT", "apps", [app("/listed/one")]);
  await deployed("/listed/one");
  const { container } = app("");
  expect(await put("/listed/one", { instances: 2 })).toMatchObject({ container });
  await expectContainers("listed-one", 2);
});

it("a group's update restarts only what changes, also when updates chase each other (#1007, #2381)", async () => {
  const group = (round: number) => ({
    apps: [app("still"), app("moving", { instances: 2, env: { ROUND: String(round) } })],
  });
  await ask("POST", "groups", { id: "chase", ...group(0) });
  await allDone();
  const before = taskIds(await appOf("/chase/still"));
  for (const round of [1, 2, 3, 4]) await ask("PUT", "groups/chase?force=true", group(round));
  await allDone();
  expect(taskIds(await appOf("/chase/still"))).toEqual(before);
  expect(await appOf("/chase/moving")).toMatchObject({ env: { ROUND: "4" }, tasksRunning: 2 });
  await expectContainers("chase-moving", 2);
});

it("an app that is created and deleted ten times in a row runs at the end (#1317)", async () => {
  for (let round = 0; round < 10; round++) {
    await ask("PUT", "apps/again?force=true", app("again"));
    await ask("DELETE", "apps/again?force=true");
  }
  expect((await put("/again", app("again"), "?force=true")).tasks).toHaveLength(1);
  await expectContainers("again", 1);
});

it("scaling to 0 leaves no container, and scaling from 0 to 0 ends (#102, #919)", async () => {
  const unique = { instances: 5, constraints: [["hostname", "UNIQUE"]] };
  await ask("POST", "apps", app("crowd", unique));
  await expectContainers("crowd", 3);
  await put("/crowd", { instances: 0 }, "?force=true");
  await expectContainers("crowd", 0);
  expect(await put("/crowd", { instances: 0 })).toMatchObject({ tasks: [] });
});

it("an app grows again after a kill with scale (#1868)", async () => {
  const [victim] = taskIds(await put("/shrunk", app("shrunk", { instances: 2 })));
  await ask("DELETE", `apps/shrunk/tasks/${victim}?scale=true`);
  expect(await deployed("/shrunk")).toMatchObject({ instances: 1 });
  await put("/shrunk", { instances: 2 });
  await expectContainers("shrunk", 2);
});

it("an app whose task never gets healthy can be deleted (#4264)", async () => {
  const healthChecks = [{ protocol: "TCP", gracePeriodSeconds: 300 }];
  await ask("POST", "apps", app("staged", { ports: [0], healthChecks }));
  await expectContainers("staged", 1);
  await ask("DELETE", "apps/staged?force=true");
  await allDone();
  await expectContainers("staged", 0);
});

it("a port mapping that is taken out is gone (#5149)", async () => {
  const mapped = (...ports: number[]) => ({
    networks: [{ mode: "container/bridge" }],
    container: {
      docker: { image: testImage },
      portMappings: ports.map((containerPort) => ({ containerPort })),
    },
  });
  await put("/mapped", app("mapped", mapped(80, 81)));
  expect(await put("/mapped", mapped(81))).toMatchObject({
    container: { portMappings: [{ containerPort: 81 }] },
    tasks: [{ ports: [expect.any(Number)] }],
  });
});

it("deleting an old deployment takes back its own app and no other (#1434)", async () => {
  await put("/hung", app("hung"));
  await put("/deleted", app("deleted"));
  const { deploymentId } = await ask<{ deploymentId: string }>("PUT", "apps/hung", tooLarge);
  const later = await put("/later", app("later"));
  await ask("DELETE", "apps/deleted");
  await ask("DELETE", `deployments/${deploymentId}`);
  await allDone();
  expect(await appOf("/hung")).toMatchObject({ mem: 8, tasksRunning: 1 });
  expect(taskIds(await appOf("/later"))).toEqual(taskIds(later));
  await expect(appOf("/deleted")).rejects.toThrow("404");
});

it("a new master keeps the tasks, and has no deployment for them (#2477)", async () => {
  const { name } = await cluster.master();
  const other = cluster.agents.find((one) => one.name !== name)?.name;
  const before = await put("/kept", app("kept", { constraints: [["hostname", "CLUSTER", other]] }));
  await cluster.kill(name);
  const after = await appOf("/kept");
  expect([taskIds(after), after.version, after.deployments]).toEqual([
    taskIds(before),
    before.version,
    [],
  ]);
  await expectContainers("kept", 1);
});
