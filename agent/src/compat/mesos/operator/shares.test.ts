import { OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, scalar, SchedulerBench } from "../../../../test/benches/scheduler-bench";

let bench: SchedulerBench;
const operator = new OperatorClient(() => bench);

/**
 * Two nodes of 4 cpus and 1024 MiB. A framework in `eng/web` uses half a cpu, and is offered the
 * rest.
 */
beforeAll(async () => {
  bench = await SchedulerBench.listen("127.77.30.28");
  const capabilities = [{ type: "MULTI_ROLE" }];
  const info = { user: "root", name: "web", roles: ["eng/web"], capabilities };
  const scheduler = await bench.subscribed(info);
  const [offer] = bench.offers(scheduler);
  if (!offer) throw new Error("no offer");
  const launch = { task_infos: [dockerTask("one", offer.agent_id.value)] };
  const accept = { offer_ids: [offer.id], operations: [{ type: "LAUNCH", launch }] };
  await bench.during(scheduler.call({ type: "ACCEPT", accept }));
  await bench.until("a task", () => (scheduler.states().length > 0 ? true : undefined));
});
afterAll(() => bench.close());

const cpus = (value: number): object => ({ cpus: { value } });

async function refused(type: string, part: object): Promise<string> {
  const answer = await operator.send({ type, [type.toLowerCase()]: part });
  expect(answer.status).toBe(400);
  return answer.text;
}

describe("several roles in one call", () => {
  it("of UPDATE_QUOTA are changed all or none", async () => {
    const wrong = { role: "b", guarantees: cpus(2), limits: cpus(1) };
    const quota_configs = [{ role: "a", limits: cpus(1) }, wrong];
    expect(await refused("UPDATE_QUOTA", { quota_configs })).toContain("role 'b': guarantee.cpus");
    expect(await operator.get("GET_QUOTA")).toEqual({ status: { configs: [] } });
  });

  it("of UPDATE_WEIGHTS are changed all or none", async () => {
    const weight_infos = [
      { role: "a", weight: 2 },
      { role: "-b", weight: 2 },
    ];
    expect(await refused("UPDATE_WEIGHTS", { weight_infos })).toContain("role '-b'");
    expect(await operator.get("GET_WEIGHTS")).toEqual({ weight_infos: [] });
  });

  /**
   * @mesos operator-call UPDATE_WEIGHTS also: at most 50 roles in a call
   * @mesos operator-call UPDATE_QUOTA also: at most 50 roles in a call
   */
  it("are fifty at most, which the store takes at once", async () => {
    const quota_configs = Array.from({ length: 51 }, (_, at) => ({ role: `r${at}` }));
    expect(await refused("UPDATE_QUOTA", { quota_configs })).toContain("at most 50");
    const weight_infos = Array.from({ length: 51 }, (_, at) => ({ role: `r${at}`, weight: 2 }));
    expect(await refused("UPDATE_WEIGHTS", { weight_infos })).toContain("at most 50");
  });
});

describe("quota that does not go with the cluster as it is needs force:", () => {
  it.each([
    [
      "a limit below what the role and those below it have",
      { role: "eng", limits: cpus(0.4) },
      "role 'eng' already has 0.5 cpus, more than a limit of 0.4: use 'force' to set it anyway",
    ],
    [
      "guarantees beyond the cluster",
      { role: "eng", guarantees: cpus(9) },
      "the guarantees add up to 9 cpus, and the cluster has 8: use 'force' to set it anyway",
    ],
  ])("%s", async (_what, config, text) => {
    expect(await refused("UPDATE_QUOTA", { quota_configs: [config] })).toBe(text);
    await operator.does("UPDATE_QUOTA", { quota_configs: [config], force: true });
    await operator.does("REMOVE_QUOTA", { role: "eng" });
  });

  /**
   * @mesos operator-call SET_QUOTA differs: also for roles below other roles; guarantees beyond the
   *   cluster get 400, not 409, and a limit below the role's use also needs `force`
   */
  it("as it was set of old too, also of roles below others", async () => {
    const request = (value: number, force = false) => ({
      quota_request: { role: "eng/web", guarantee: [scalar("cpus", value)], force },
    });
    expect(await refused("SET_QUOTA", request(9))).toContain("the guarantees add up to 9 cpus");
    expect(await refused("SET_QUOTA", request(0.4))).toContain("already has 0.5 cpus");
    await operator.does("SET_QUOTA", request(0.4, true));
    await operator.does("REMOVE_QUOTA", { role: "eng/web" });
  });

  /** @mesos operator-call UPDATE_QUOTA differs: also for roles below other roles */
  it("a guarantee counts for the roles below it too", async () => {
    const quota_configs = [
      { role: "eng", guarantees: cpus(8) },
      { role: "eng/web", guarantees: cpus(5) },
      { role: "eng/db", guarantees: cpus(3) },
    ];
    await operator.does("UPDATE_QUOTA", { quota_configs });
    const one = { quota_configs: [{ role: "ads", guarantees: cpus(1) }] };
    expect(await refused("UPDATE_QUOTA", one)).toContain("the guarantees add up to 9 cpus");
    const none = ["eng", "eng/web", "eng/db"].map((role) => ({ role }));
    await operator.does("UPDATE_QUOTA", { quota_configs: none });
  });

  it("what is only offered to a role does not count", async () => {
    const limits = cpus(0.5);
    await operator.does("UPDATE_QUOTA", { quota_configs: [{ role: "eng", limits }] });
    expect(await operator.get("GET_QUOTA")).toMatchObject({ status: { configs: [{ limits }] } });
    await operator.does("REMOVE_QUOTA", { role: "eng" });
  });
});
