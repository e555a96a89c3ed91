/** An external framework that Terraform admits: what its token allows, and when the token ends. */
import { createHash } from "node:crypto";
import { docker } from "../../../agent/test/docker/engine";
import { MesosClient, type CallAnswer } from "../../../agent/test/benches/mesos-client";
import type { MesosCall, MesosOffer, Resource } from "../../../agent/src/compat/mesos/messages";
import { decodeAccessKey, type AccessKey } from "../../../provider/src/resources/keys/access-key";
import { coveyApi } from "../../../scripts/covey";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const cluster = "${covey_cluster.c.access_key}";
const depends_on = ["covey_node.n1"];
const frameworks = {
  spark: { name: "spark", cluster, roles: ["eng/spark"], may_escape: true, depends_on },
  ads: { name: "ads", cluster, roles: ["ads"], depends_on },
};

const write = (some: Record<string, unknown>): void => {
  const limit = { cpus: 1 };
  setResources("principal", {
    covey_role: { spark: { name: "eng/spark", cluster, limit, depends_on } },
    covey_framework: some,
  });
};

const accessKey = (): AccessKey =>
  decodeAccessKey(String(project.attributes("covey_cluster", "c")?.["access_key"]));
const clientOf = (token: string): MesosClient =>
  new MesosClient({ host: place.address, port: 7440, ca: accessKey().ca, token });
const client = (framework: string): MesosClient =>
  clientOf(String(project.attributes("covey_framework", framework)?.["token"]));

const info = (role: string): object => ({
  user: "root",
  name: "made for Mesos",
  roles: [role],
  failover_timeout: 3600,
  capabilities: [{ type: "MULTI_ROLE" }, { type: "RESERVATION_REFINEMENT" }],
});
const subscribe = (of: MesosClient, role: string): ReturnType<MesosClient["subscribe"]> =>
  of.subscribe(info(role) as Parameters<MesosClient["subscribe"]>[0]);

const operate = (of: MesosClient, call: object): Promise<CallAnswer> =>
  of.send(JSON.stringify(call), {}, "POST", "/api/v1");

/** An agent learns of principals by watching Consul, a moment after the master has stored them. */
function answered(of: MesosClient, status: number): Promise<true> {
  return waitFor(
    { what: `status ${status}`, deadlineMs: 20_000, everyMs: 50 },
    async () => (await operate(of, { type: "GET_HEALTH" })).status === status,
  );
}

const patience = { deadlineMs: 20_000, everyMs: 50 };

const containers = (): string =>
  docker("ps", "-q", "--filter", `label=covey.cluster=${place.name}`);

const byNode = [{ type: "STATIC", role: "eng/spark" }] as const;
const scalar = (name: string, value: number): Resource => ({
  name,
  type: "SCALAR",
  scalar: { value },
});
const reservations = [{ type: "DYNAMIC", role: "eng/spark", principal: "spark" }] as const;
const disk: Resource = { ...scalar("disk", 64), reservations };
const volume: Resource = {
  ...disk,
  disk: {
    persistence: { id: "data", principal: "spark" },
    volume: { container_path: "/data", mode: "RW" },
  },
};
const agent_id = { value: "n1" };
const unavailability = { start: { nanoseconds: 4e18 } };
const soon = { schedule: { windows: [{ machine_ids: [{ hostname: "n1" }], unavailability }] } };

describe("a covey_framework", () => {
  let spark: MesosClient;
  let ads: MesosClient;

  beforeAll(async () => {
    write(frameworks);
    expectDone(await project.apply());
    [spark, ads] = [client("spark"), client("ads")];
    for (const one of [spark, ads]) await answered(one, 200);
  });

  afterAll(async () => {
    for (const one of [spark, ads]) one.close();
    // No service of the next subjects starts on a node that is to be out of service for good.
    const update_maintenance_schedule = { schedule: { windows: [] } };
    const call = { type: "UPDATE_MAINTENANCE_SCHEDULE", update_maintenance_schedule };
    expect(await operate(clientOf(accessKey().token), call)).toMatchObject({ status: 200 });
  });

  it("reserves for its role, and makes a volume there, by the operator API", async () => {
    const reserve = {
      type: "RESERVE_RESOURCES",
      reserve_resources: { agent_id, resources: [disk] },
    };
    const create = { type: "CREATE_VOLUMES", create_volumes: { agent_id, volumes: [volume] } };
    for (const call of [reserve, create])
      expect(await operate(spark, call)).toMatchObject({ status: 200, text: "" });
  });

  it("registers in its role, is offered its quota and its volume, and runs a container on it", async () => {
    expect(await subscribe(spark, "eng/spark")).toEqual({ status: 200, text: "" });
    const offer = await waitFor("an offer", patience, () => offersOf(spark).at(-1));
    expect(sumOf(offer, "cpus")).toBe(1);
    expect(offer.resources).toContainEqual(
      expect.objectContaining({ ...scalar("cpus", 0.5), reservations: byNode }),
    );
    expect(offer.resources).toContainEqual(expect.objectContaining({ disk: volume.disk }));
    const command = { value: "echo kept > /data/file; exec sleep 600" };
    const task_info = {
      name: "one",
      task_id: { value: "one" },
      agent_id,
      command,
      resources: [{ ...scalar("cpus", 0.5), reservations: byNode }, scalar("mem", 32), volume],
      container: { type: "DOCKER", docker: { image: demoImage } },
    };
    const operations = [{ type: "LAUNCH", launch: { task_infos: [task_info] } }];
    const accept = { offer_ids: [offer.id], operations };
    expect(await spark.call({ type: "ACCEPT", accept } as MesosCall)).toMatchObject({
      status: 202,
    });
    await waitFor("its task to run", patience, () =>
      spark.states().find((one) => one === "one TASK_RUNNING"),
    );
    expect(docker("exec", containers(), "cat", "/data/file")).toBe("kept");
  });

  it("of another role is offered only unreserved resources", async () => {
    await subscribe(ads, "ads");
    const offer = await waitFor("an offer", patience, () => offersOf(ads).at(-1));
    expect(sumOf(offer, "cpus")).toBe(1.5);
  });

  it("is refused another role, with the reason and the way out", async () => {
    const other = client("spark");
    await subscribe(other, "ads");
    const refusal = await waitFor("an answer", patience, () => other.of("ERROR").at(0));
    expect(refusal.error.message).toBe(
      "principal 'spark' may not register a framework in role 'ads': it needs the right 'register' in role 'ads', and has it in eng/spark. An operator grants it with 'covey principals set' or covey_framework",
    );
  });

  it.each([
    {
      call: { type: "RESERVE_RESOURCES", reserve_resources: { agent_id, resources: [disk] } },
      what: "change what is reserved for role 'eng/spark'",
    },
    {
      call: { type: "DESTROY_VOLUMES", destroy_volumes: { agent_id, volumes: [volume] } },
      what: "change what is reserved for role 'eng/spark'",
    },
    {
      call: { type: "UPDATE_MAINTENANCE_SCHEDULE", update_maintenance_schedule: soon },
      what: "plan, begin or end the maintenance of nodes",
    },
    {
      call: { type: "DRAIN_AGENT", drain_agent: { agent_id } },
      what: "drain node 'n1'",
    },
  ])("of another role is refused $call.type", async ({ call, what }) => {
    const { status, text } = await operate(ads, call);
    expect(status).toBe(403);
    expect(text).toContain(`principal 'ads' may not ${what}: it needs the right`);
  });

  it("gets an inverse offer from an operator, who may plan maintenance and drain nodes", async () => {
    const { ca, endpoints, token } = accessKey();
    const api = coveyApi({ endpoints, token, ca, timeoutMs: 5000 });
    const tokens = [createHash("sha256").update("of-the-operator").digest("hex")];
    await api.putPrincipal({ name: "ops", rights: { operate: ["/"] }, tokens });
    api.close();
    const ops = clientOf("of-the-operator");
    await answered(ops, 200);
    for (const call of [
      { type: "UPDATE_MAINTENANCE_SCHEDULE", update_maintenance_schedule: soon },
      { type: "DRAIN_AGENT", drain_agent: { agent_id, max_grace_period: { seconds: 600 } } },
      { type: "REACTIVATE_AGENT", reactivate_agent: { agent_id } },
    ])
      expect(await operate(ops, call)).toMatchObject({ status: 200, text: "" });
    await waitFor("an inverse offer", patience, () => spark.of("INVERSE_OFFERS").at(0));
    expect(containers()).not.toBe("");
  });

  it("sees its own tasks by GET_STATE, and no others'", async () => {
    const seenBy = async (one: MesosClient): Promise<unknown> =>
      JSON.parse((await operate(one, { type: "GET_STATE" })).text);
    const [own, others] = [await seenBy(spark), await seenBy(ads)];
    expect(own).toMatchObject({ get_state: { get_tasks: { tasks: [{ name: "one" }] } } });
    expect(others).toMatchObject({ get_state: { get_tasks: { tasks: [] } } });
  });

  it("that is destroyed loses its access, its stream and its tasks, despite its failover timeout", async () => {
    write({ ads: frameworks.ads });
    expectDone(await project.apply());
    await answered(spark, 401);
    expect((await subscribe(spark, "eng/spark")).status).toBe(401);
    await waitFor("the end of its stream", patience, () => (spark.ended ? true : undefined));
    await waitFor("the end of its task", patience, () => containers() === "");
  });
});

function offersOf(of: MesosClient): MesosOffer[] {
  return of.of("OFFERS").flatMap(({ offers }) => offers.offers ?? []);
}

function sumOf({ resources: all = [] }: MesosOffer, kind: string): number {
  return all
    .filter(({ name }) => name === kind)
    .reduce((sum, { scalar: { value } = { value: 0 } }) => sum + value, 0);
}
