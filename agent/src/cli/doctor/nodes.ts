/** Asks each node's own agent, so that no master is needed. */
import type { Reach } from "../../client/exec-connection";
import { ApiError, defaultPorts, errorMessage } from "../../contract/index";
import type { ApiClient, MemberView, NodeView } from "../../contract/index";
import type { CheckResult } from "../../model/node/self-test";
import { clientOf } from "../connection";

/** Two runs of the container on a starved machine. */
const testsWithinMs = 300_000;
/** An agent holds a request for a moment while its test runs. */
const heldMs = 2000;

export type Examined = Pick<NodeView, "name" | "address" | "status"> & Pick<MemberView, "api">;

export async function checkNode(member: Examined, reach: Reach): Promise<readonly CheckResult[]> {
  const check = "agent";
  const api = member.api ?? `https://${member.address}:${defaultPorts.api}`;
  const client = clientOf({ ...reach, endpoints: [api], timeoutMs: reach.timeoutMs + heldMs });
  try {
    const [{ unhealthy, version }, { docker, consul }] = await Promise.all([
      client.agent(),
      client.status(),
    ]);
    const fault = unhealthy ?? docker ?? consul;
    const agent: CheckResult =
      fault === undefined
        ? { check, status: "ok", message: `version ${version}; Docker and Consul answer` }
        : { check, status: "error", message: fault };
    return [agent, ...(await selfTest(client))];
  } catch (error) {
    const advice =
      member.status === "alive"
        ? "other nodes see it, so check the way from here"
        : "it is dead or cut off, so check its machine";
    return [{ check, status: "error", message: `${advice}: ${errorMessage(error)}` }];
  } finally {
    client.close();
  }
}

async function selfTest(client: ApiClient): Promise<readonly CheckResult[]> {
  const check = "self-test";
  const endMs = performance.now() + testsWithinMs;
  let view = await client.runSelfTest().catch((error: unknown) => {
    // Only operators may order a test. Others get the node's last result.
    if (error instanceof ApiError && error.problem.status === 403) return client.selfTest();
    throw error;
  });
  while (view.running && performance.now() < endMs) view = await client.selfTest();
  if (!view.running) return view.checks.map(warnIfUntested);
  const message = `it has not ended within ${testsWithinMs / 60_000} min: check the machine's load`;
  return [{ check, status: "warning", message }];
}

/** A node waits before it reports a test without a result, as on a full disk. A user asks about now. */
function warnIfUntested(result: CheckResult): CheckResult {
  const isUntested = result.check === "start" && result.status === "skipped";
  return isUntested ? { ...result, status: "warning" } : result;
}
