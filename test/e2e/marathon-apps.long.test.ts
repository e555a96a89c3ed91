/**
 * A deploy script for Marathon on a real cluster, through `covey mesos-door`: tasks get Marathon's
 * variables and files, and a group keeps its order when the master dies in the middle of it.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import { buildTestImage, testImage } from "../../agent/test/docker/engine";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";
import { Door } from "./door";
import { type App, marathonScript, patiently, taskIds } from "./marathon-script";

jest.setTimeout(300_000);

const net = "127.78.138";
const listen = `${net}.10:8080`;
const files = { host: `${net}.11`, port: 8080 };
const cluster = new LocalAgents({
  title: "marathon-apps",
  net,
  mesos: { commandImage: testImage },
});
const door = new Door(cluster, listen);
const { ask, appOf, deployed } = marathonScript(listen);
let isGateOpen = false;

/** Serves a script, and a gate that a task waits at. */
const server = createServer(({ url }, answer) => {
  if (url === "/gate") answer.writeHead(isGateOpen ? 200 : 503).end();
  else answer.end("#!/bin/sh\nmkdir /www; env > /www/env; exec httpd -f -h /www -p $HOST:$PORT0\n");
});

async function variablesOf({ tasks: [task] }: App): Promise<Record<string, string>> {
  const text = await (await fetch(`http://${task?.host}:${task?.ports[0]}/env`)).text();
  const pairs = [...text.matchAll(/^(\w+)=(.*)$/gm)].map(
    ([, name = "", value = ""]) => [name, value] as const,
  );
  return Object.fromEntries(pairs);
}

const common = { cpus: 0.1, mem: 16, healthChecks: [{ path: "/env", intervalSeconds: 1 }] };
const serve = "mkdir /www; env > /www/env; exec httpd -f -h /www -p";
const bridged = {
  ...common,
  cmd: `${serve} 80`,
  container: {
    docker: {
      image: testImage,
      network: "BRIDGE",
      portMappings: [{ containerPort: 80, name: "http" }, { containerPort: 81 }],
    },
  },
};

beforeAll(async () => {
  buildTestImage();
  await once(server.listen(files), "listening");
  await cluster.startAll();
  const { name: master } = await cluster.master();
  await door.open(cluster.agents.find(({ name }) => name !== master)?.name ?? "");
});

afterAll(async () => {
  await door.close();
  server.close();
  await cluster.close();
});

it("a task behind a bridge gets Marathon's variables, and survives a repeated deploy and scaling", async () => {
  const posted = {
    ...bridged,
    id: "/site/web",
    labels: { tier: "front" },
    env: { TEXT: "${a} '$b'" },
  };
  const { version } = await ask<App>("POST", "apps", posted);
  const app = await deployed("/site/web");
  const { id, host, ports } = app.tasks[0] ?? { id: "", host: "", ports: [] };
  const [first, second] = ports.map(String);
  expect(await variablesOf(app)).toMatchObject({
    ...{ MARATHON_APP_ID: "/site/web", MARATHON_APP_VERSION: version, MESOS_TASK_ID: id },
    ...{ MARATHON_APP_LABEL_TIER: "front", TEXT: "${a} '$b'", HOST: host, PORTS: ports.join(",") },
    ...{
      PORT: first,
      PORT0: first,
      PORT_HTTP: first,
      PORT_80: first,
      PORT1: second,
      PORT_81: second,
    },
  });
  await ask("PUT", "groups/site", { apps: [posted] });
  await ask("PUT", "apps/site/web", app);
  await ask("PUT", "apps/site/web", { ...posted, instances: 2 });
  expect(taskIds(await deployed("/site/web"))).toContain(id);
  expect((await appOf("/site/web")).tasks).toHaveLength(2);
});

it("an app without an image runs a file that it has fetched", async () => {
  const uris = [`http://${files.host}:${files.port}/serve`];
  await ask("POST", "apps", {
    ...common,
    id: "bare",
    cmd: "chmod u+x serve && ./serve",
    uris,
    ports: [0],
  });
  const app = await deployed("/bare");
  expect(await variablesOf(app)).toMatchObject({ PORT0: String(app.tasks[0]?.ports[0]) });
});

it("an app waits until its dependency is healthy, also when the master dies meanwhile", async () => {
  const gate = `until wget -q -O /dev/null http://${files.host}:${files.port}/gate; do sleep 0.2; done`;
  const db = { ...common, id: "db", cmd: `${gate}; ${serve} $HOST:$PORT0` };
  await ask("POST", "groups", {
    id: "shop",
    apps: [{ ...bridged, id: "web", dependencies: ["../db"] }, db],
  });
  await waitFor(
    { what: "the task of db", ...patiently },
    async () => (await appOf("/shop/db")).tasks[0],
  );
  await cluster.kill((await cluster.master()).name);
  // This change has to wait for the next master, and shows that it launches tasks.
  await ask("POST", "apps", { ...bridged, id: "later" });
  await deployed("/later");
  expect(await ask("GET", "leader")).toEqual({ leader: `${net}.10:8080` });
  expect(await appOf("/shop/web")).toMatchObject({ tasks: [], deployments: [{}] });
  isGateOpen = true;
  expect((await deployed("/shop/web")).tasks).toHaveLength(1);
  expect((await appOf("/shop/db")).deployments).toEqual([]);
});
