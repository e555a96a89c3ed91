/** The end of a rotation, in the update of the last node: the secrets that no restart drops are replaced. */
import { KeyedMutex } from "../../connection";
import type { OperationContext } from "../../plugin";
import type { JoinKey } from "../keys/join-key";
import { type NodeAccess, ownClient } from "../node/node-access";
import { progressOf } from "../progress";
import { Agents } from "./agents";

/** Nodes that finish at the same time would each rotate the mesh's key. */
const turns = new KeyedMutex();

/** Whether the agent has only the new secrets, while old ones may still work elsewhere. */
export async function awaitsCompletion(access: NodeAccess): Promise<boolean> {
  const client = ownClient(access);
  try {
    return (await client.secrets()).stage === "restarted";
  } catch {
    // The next refresh asks a silent one again.
    return false;
  } finally {
    client.close();
  }
}

/** Does nothing unless this node is in a rotation, and all living agents have restarted. */
export async function completeRotation(
  context: OperationContext,
  key: JoinKey,
  { node: name, api }: NodeAccess,
): Promise<void> {
  if (key.seed === undefined) return;
  const agents = new Agents(key, context.signal);
  await turns.take(key.authority.certificate, async () => {
    const own = await agents.ask({ name, api }, (client, call) => client.secrets(call));
    if (own.stage !== "restarted") return;
    const { living, dead } = await agents.survey();
    for (const agent of living) {
      const { stage } = await agents.ask(agent, (client, call) => client.secrets(call));
      if (stage === "using") return;
    }
    progressOf(context, `cluster '${key.cluster}':`)("the last of the old secrets are dropped");
    // The mesh's key comes last, because an old certificate or token could fetch it until now.
    await agents.beginMeshKey();
    if (dead.length === 0) await agents.awaitMeshKey();
    else
      context.diagnostics.warn(
        "The mesh keeps its old key for now",
        `These nodes are not alive: ${dead.join(", ")}. Deploy again when they are back, or remove them. The mesh then drops its old key by itself.`,
      );
    for (const agent of living)
      await agents.ask(agent, (client, call) =>
        client.putSecrets({ step: "drop", token: key.token }, call),
      );
  });
}
