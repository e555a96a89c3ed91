import { taskSpec, taskStatus } from "../../../test/samples/specs";
import type { FrameworkCapability } from "../../model/sharing/framework";
import type { TaskReason, TaskSpec, TaskState, TaskStatus } from "../../model/task/task";
import { toStatus } from "./client/event-reader";
import { encodeEvent } from "./codec";
import { mesosReasons, toMesosStatus } from "./mesos-status";

function said(
  state: TaskState,
  changes: Partial<TaskStatus> = {},
  capabilities: FrameworkCapability[] = [],
  network: TaskSpec["network"] = "host",
) {
  const status = taskStatus("f.a", "n1", state, changes);
  const spec = taskSpec("f.a", { framework: "f", network, labels: { team: "eng" } });
  const reader = { framework: "f", capabilities, addressOf: () => "10.0.0.1" };
  return toMesosStatus({ kind: "update", status, spec }, reader);
}

describe("a status", () => {
  /** @mesos event UPDATE differs: no `executor_id`, `check_status` and `limitation`; `labels` are the task's */
  it("has all that Mesos' has", () => {
    const changes = {
      atMs: 1_700_000_000_500,
      uuid: "00112233445566778899aabbccddeeff",
      message: "runs",
      healthy: true,
      containerId: "c1",
    };
    expect(said("TASK_RUNNING", changes)).toEqual({
      task_id: { value: "a" },
      state: "TASK_RUNNING",
      source: "SOURCE_AGENT",
      agent_id: { value: "n1" },
      timestamp: 1_700_000_000.5,
      message: "runs",
      uuid: "ABEiM0RVZneImaq7zN3u/w==",
      healthy: true,
      container_status: {
        container_id: { value: "c1" },
        network_infos: [{ ip_addresses: [{ ip_address: "10.0.0.1" }] }],
      },
      labels: { labels: [{ key: "team", value: "eng" }] },
    });
  });

  /** @mesos event UPDATE also: each container has the address of its node, also on a network of its own */
  it("has the node's address for a container with a network of its own: its ports are there", () => {
    const status = said("TASK_RUNNING", { containerId: "c1" }, [], "bridge");
    expect(status?.container_status).toEqual({
      container_id: { value: "c1" },
      network_infos: [{ name: "bridge", ip_addresses: [{ ip_address: "10.0.0.1" }] }],
    });
  });

  it.each<[TaskState, string | undefined, string]>([
    ["TASK_STAGING", "TASK_STAGING", "TASK_STAGING"],
    /** @mesos state TASK_STARTING works */
    ["TASK_STARTING", "TASK_STARTING", "TASK_STARTING"],
    /** @mesos state TASK_RUNNING works */
    ["TASK_RUNNING", "TASK_RUNNING", "TASK_RUNNING"],
    /** @mesos state TASK_KILLING works */
    ["TASK_KILLING", undefined, "TASK_KILLING"],
    /** @mesos state TASK_FINISHED works */
    ["TASK_FINISHED", "TASK_FINISHED", "TASK_FINISHED"],
    /** @mesos state TASK_FAILED works */
    ["TASK_FAILED", "TASK_FAILED", "TASK_FAILED"],
    /** @mesos state TASK_KILLED works */
    ["TASK_KILLED", "TASK_KILLED", "TASK_KILLED"],
    /** @mesos state TASK_ERROR works */
    ["TASK_ERROR", "TASK_ERROR", "TASK_ERROR"],
    /** @mesos state TASK_LOST differs */
    ["TASK_LOST", "TASK_LOST", "TASK_LOST"],
    /** @mesos state TASK_DROPPED works */
    ["TASK_DROPPED", "TASK_LOST", "TASK_DROPPED"],
    ["TASK_UNREACHABLE", "TASK_LOST", "TASK_UNREACHABLE"],
    /** @mesos state TASK_GONE works */
    ["TASK_GONE", "TASK_LOST", "TASK_GONE"],
    /** @mesos state TASK_GONE_BY_OPERATOR works */
    ["TASK_GONE_BY_OPERATOR", "TASK_LOST", "TASK_GONE_BY_OPERATOR"],
    /** @mesos state TASK_UNKNOWN works */
    ["TASK_UNKNOWN", "TASK_LOST", "TASK_UNKNOWN"],
  ])("%s is %s to a plain framework, %s to one that knows it", (state, plain, knowing) => {
    expect(said(state)?.state).toBe(plain);
    expect(said(state, {}, ["PARTITION_AWARE", "TASK_KILLING_STATE"])?.state).toBe(knowing);
  });

  it.each(Object.entries(mesosReasons))("of reason %s has a reason of Mesos", (reason, name) => {
    const status = said("TASK_FAILED", { reason: reason as TaskReason });
    if (!status) throw new Error("nothing was said");
    expect(status.reason).toBe(name);
    // Encoding fails for a name that Mesos does not have.
    const event = { type: "UPDATE", update: { status } } as const;
    expect(encodeEvent("application/x-protobuf", event).length).toBeGreaterThan(0);
  });

  /** @mesos state TASK_KILLED also: with `healthy` false if the task failed its health check */
  it("says of a task that has failed its health check what Mesos' executors say", () => {
    const status = said("TASK_FAILED", { reason: "unhealthy", message: "3 failed checks" });
    expect(status).toMatchObject({ state: "TASK_KILLED", healthy: false });
    if (!status) throw new Error("nothing was said");
    // The services framework must be able to tell a failure from a kill.
    expect(toStatus(status).status).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
  });

  /**
   * @mesos state TASK_FAILED also: no reason if the process itself ended with another code than 0
   */
  it("has no reason where a process just ended", () => {
    const status = said("TASK_FAILED", { reason: "container-exited", message: "exit code 1" });
    expect(status).toMatchObject({ state: "TASK_FAILED", message: "exit code 1" });
    expect(status).not.toHaveProperty("reason");
  });

  it("says by whose word, and since when its node is out of sight", () => {
    const changes = { reason: "node-lost", atMs: 1000 } as const;
    expect(said("TASK_UNREACHABLE", changes, ["PARTITION_AWARE"])).toMatchObject({
      source: "SOURCE_MASTER",
      unreachable_time: { nanoseconds: 1_000_000_000 },
    });
    expect(said("TASK_GONE_BY_OPERATOR", changes)?.reason).toBe("REASON_AGENT_REMOVED_BY_OPERATOR");
    expect(said("TASK_KILLED", { reason: "node-drained" })?.reason).toBe("REASON_AGENT_DRAINING");
  });
});
