/** A service on a cluster of one node: created, scaled, changed and destroyed by Terraform. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import type { TaskView } from "../../agent/src/contract/index";
import type { ServiceSpec } from "../../agent/src/model/service";
import { consulBinary } from "../../agent/test/consul/consul-binary";
import { run } from "../../scripts/command";
import { processesOf, signalProcess } from "../../scripts/demo/processes";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const place = new OneNode("life", "127.78.1.1");
const { covey } = place;
const project = new TerraformProject();

async function containers(): Promise<string[]> {
  const listed = await run("docker", [
    "ps",
    "-q",
    "--no-trunc",
    "--filter",
    "label=covey.cluster=life",
  ]);
  return listed
    .split("\n")
    .filter((id) => id !== "")
    .sort();
}

beforeAll(async () => {
  place.write(project, { web: place.service({ instances: 2 }) });
  expectDone(await project.init());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

describe("a service described in Terraform", () => {
  it("runs healthy when apply returns, and the next plan is empty", async () => {
    const applied = await project.apply();
    expectDone(applied);
    expect(project.attributes("covey_service", "web")).toMatchObject({ healthy: 2 });
    expect(await containers()).toHaveLength(2);
    const planned = await project.plan();
    expectDone(planned);
  });

  it("is scaled in place, leaving the running instances alone", async () => {
    const before = await containers();
    place.write(project, { web: place.service({ instances: 3 }) });
    expectDone(await project.apply());
    const after = await containers();
    expect(after).toHaveLength(3);
    expect(after).toEqual(expect.arrayContaining(before));
  });

  it("runs once on each node when it is wanted everywhere, and keeps a running instance", async () => {
    const before = await containers();
    place.write(project, { web: place.service({ everywhere: true }) });
    expectDone(await project.apply());
    expectDone(await project.plan());
    expect(project.attributes("covey_service", "web")).toMatchObject({ everywhere: true });
    const after = await waitFor(
      { what: "the other instances to be gone", deadlineMs: 20_000 },
      async () => {
        const now = await containers();
        return now.length === 1 ? now : undefined;
      },
    );
    expect(before).toEqual(expect.arrayContaining(after));
    place.write(project, { web: place.service({ instances: 3 }) });
    expectDone(await project.apply());
    expect(await containers()).toHaveLength(3);
  }, 180_000);

  it("is changed in place, instance by instance, to all new containers", async () => {
    const before = await containers();
    place.write(project, { web: place.service({ instances: 3, env: { COLOUR: "blue" } }) });
    const applied = await project.apply();
    expect(applied.text).toMatch(/0 added, \d changed, 0 destroyed/);
    expectDone(applied);
    const after = await waitFor(
      { what: "the old instances to be gone", deadlineMs: 20_000 },
      async () => {
        const now = await containers();
        return now.length === 3 ? now : undefined;
      },
    );
    expect(after.filter((id) => before.includes(id))).toEqual([]);
  });

  it("gives its instances secrets as files, and new files when they change", async () => {
    for (const value of ["first-7391", "second-7391"]) {
      place.write(project, { web: place.service({ instances: 1, secrets: { DB: value } }) });
      expectDone(await project.apply());
      const [id] = await waitFor(
        { what: "the old instances to be gone", deadlineMs: 30_000 },
        async () => {
          const now = await containers();
          return now.length === 1 ? now : undefined;
        },
      );
      expect(await run("docker", ["exec", id ?? "", "cat", "/run/secrets/DB"])).toBe(value);
      expect(await run("docker", ["inspect", id ?? ""])).not.toContain(value);
      const planned = await project.plan();
      expectDone(planned);
      expect(planned.text).not.toContain(value);
    }
    place.write(project, { web: place.service({ instances: 3, env: { COLOUR: "blue" } }) });
    expectDone(await project.apply());
  });

  it("shows changes that were made without Terraform", async () => {
    const access = String(project.attributes("covey_cluster", "c")?.["access_key"]);
    await scaleByApi(access, 1);
    const planned = await project.plan();
    expect(planned).toMatchObject({ code: 2 });
    expect(planned.text).toMatch(/instances\s+= 1 -> 3/);
    expectDone(await project.apply());
  });

  it("keeps running if the master cannot read its stored form; the error says what to upgrade, and an apply repairs it", async () => {
    const before = await containers();
    const key = "covey/life/services/web";
    const spec = JSON.parse(consul("get", key)) as ServiceSpec;
    // A newer version may write an operator that this version does not know.
    const constraints = [{ attribute: "node", operator: "AT_LEAST" }];
    const newer = JSON.stringify({ ...spec, constraints });
    consul("put", key, newer);
    await restartAgent();
    const list = await waitFor(
      { what: "the service to be shown", deadlineMs: 60_000 },
      async () => {
        const said = await covey("services");
        return said.includes("unreadable") ? said : undefined;
      },
    );
    expect(list).toMatch(/web +covey-demo-web:1 +unreadable +3 +3 +3/);
    expect(await covey("why", "web")).toMatch(
      /cannot read what is stored of 'web' \(.*operator is none of UNIQUE.*Upgrade the agents of n1/,
    );
    expect((await project.plan()).text).toContain("0 to add, 1 to change, 0 to destroy");
    expect(await containers()).toEqual(before);
    expect(consul("get", key).trim()).toBe(newer);
    expectDone(await project.apply());
    expect(await covey("services")).toMatch(/web +covey-demo-web:1 +running/);
    expect(await containers()).toEqual(before);
  });

  it("takes an instance that hangs out of DNS without a check, until it goes on", async () => {
    place.write(project, { web: place.service({ instances: 1, health: null }) });
    expectDone(await project.apply());
    const only = (isWanted: (task: TaskView) => boolean) => async () => {
      const tasks = (await covey.json("tasks", "web")).filter(
        (one) => one.state === "TASK_RUNNING",
      );
      return tasks.length === 1 ? tasks.find(isWanted) : undefined;
    };
    const patience = { deadlineMs: 180_000, everyMs: 2000 };
    const isReady = only(({ healthy }) => healthy === true);
    const {
      address,
      ports,
      containerId = "",
    } = await waitFor("one ready instance", patience, isReady);
    const signalAll = (signal: string) =>
      run("docker", ["exec", containerId, "busybox", "kill", signal, "-1"]);
    await signalAll("-STOP");
    const client = connect(ports[0]?.hostPort ?? 0, address).on("error", () => undefined);
    const hangs = only(({ healthy, message }) => !healthy && message.includes("the program hangs"));
    await waitFor("the hang to be noticed", patience, hangs).finally(() => client.destroy());
    await signalAll("-CONT");
    await waitFor("the instance to be ready again", patience, isReady);
  });

  it("leaves nothing behind when everything is destroyed", async () => {
    const destroyed = await project.destroy();
    expectDone(destroyed);
    expect(await containers()).toEqual([]);
    expect(processesOf(place.folder)).toEqual([]);
    expect(existsSync(place.dataDir)).toBe(false);
  });
});

/** Kills the node's agent and removes its copy of the store. Waits for the next agent. */
async function restartAgent(): Promise<void> {
  const agent = (): number | undefined =>
    processesOf(place.folder).find(({ command }) => / agent --config /.test(command))?.pid;
  const pid = agent();
  if (pid === undefined) throw new Error("no agent runs");
  rmSync(join(place.dataDir, "state/desired.json"));
  signalProcess(pid, "SIGKILL");
  await waitFor({ what: "another agent", deadlineMs: 60_000 }, () =>
    [undefined, pid].includes(agent()) ? undefined : true,
  );
}

function consul(what: "get" | "put", ...words: string[]): string {
  const config = JSON.parse(readFileSync(join(place.dataDir, "agent.json"), "utf8")) as {
    readonly consul: { readonly token: string };
  };
  const env = { ...process.env, CONSUL_HTTP_TOKEN: config.consul.token };
  const address = `-http-addr=http://${place.address}:8500`;
  return execFileSync(consulBinary(), ["kv", what, address, ...words], { encoding: "utf8", env });
}

interface Access {
  readonly endpoints: readonly string[];
  readonly ca: string;
  readonly token: string;
}

/** Scales the service by the API, as any client with the access key can. */
async function scaleByApi(accessKey: string, instances: number): Promise<void> {
  const { endpoints, ca, token } = JSON.parse(
    Buffer.from(accessKey.split(".")[1] ?? "", "base64url").toString(),
  ) as Access;
  const { request } = await import("node:https");
  const call = (method: string, body?: unknown): Promise<string> =>
    new Promise((resolve, reject) => {
      const sent = request(
        `${endpoints[0] ?? ""}/v1/services/web`,
        {
          method,
          ca,
          headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        },
        (answer) => {
          let text = "";
          answer.on("data", (chunk) => (text += String(chunk)));
          answer.on("end", () => {
            if ((answer.statusCode ?? 500) < 300) resolve(text);
            else reject(new Error(text));
          });
        },
      );
      sent.on("error", reject);
      sent.end(body === undefined ? undefined : JSON.stringify(body));
    });
  const view = JSON.parse(await call("GET")) as { spec: Record<string, unknown> };
  await call("PUT", { ...view.spec, instances });
}
