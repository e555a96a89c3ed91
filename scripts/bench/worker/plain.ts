import { atOnce } from "../../../agent/src/adapters/consul/catalog/at-once";
import type { ContainerSeen } from "../../containers";
import { engine } from "../../engine";

/** The number of containers that the agent also handles at once. */
const sideBySide = 4;
/** Above the agent's ports. */
const firstPort = 29_200;

/** An equal container except for its name, labels and host ports, to measure Docker alone. */
function likeness({ Config, HostConfig }: ContainerSeen, index: number): object {
  const config = { ...Config, Labels: undefined, Hostname: undefined };
  const bindings = HostConfig["PortBindings"] as Readonly<
    Record<string, readonly { readonly HostIp: string }[]>
  > | null;
  const PortBindings = Object.fromEntries(
    Object.entries(bindings ?? {}).map(([port, [first]]) => [
      port,
      [{ ...first, HostPort: String(firstPort + index) }],
    ]),
  );
  return { ...config, HostConfig: { ...HostConfig, PortBindings } };
}

/**
 * Creates, starts and removes containers one after the other; returns the time of each create and
 * start, in ms.
 */
export async function timePlainStarts(model: ContainerSeen, count: number): Promise<number[]> {
  const tookMs: number[] = [];
  for (let index = 0; index < count; index++) {
    const ids: string[] = [];
    const began = performance.now();
    try {
      await createAndStart(likeness(model, index), ids);
      tookMs.push(performance.now() - began);
    } finally {
      await removeAll(ids);
    }
  }
  return tookMs;
}

/**
 * Creates and starts containers, four at a time; returns the time until the last has started, or
 * has ended by itself, in ms.
 */
export async function timePlainDeploy(
  model: ContainerSeen,
  count: number,
  until: "started" | "ended",
  ask = engine,
): Promise<number> {
  const ids: string[] = [];
  const began = performance.now();
  try {
    const indexes = Array.from({ length: count }, (_, index) => index);
    await atOnce(indexes, sideBySide, async (index) => {
      const id = await createAndStart(likeness(model, index), ids, ask);
      if (until === "ended") await ask("POST", `/containers/${id}/wait`);
    });
    return performance.now() - began;
  } finally {
    await removeAll(ids, ask);
  }
}

/** Adds the container to `ids` as soon as it exists. */
async function createAndStart(body: object, ids: string[], ask = engine): Promise<string> {
  const { Id } = (await ask("POST", "/containers/create", { body })) as { readonly Id: string };
  ids.push(Id);
  await ask("POST", `/containers/${Id}/start`);
  return Id;
}

async function removeAll(ids: readonly string[], ask = engine): Promise<void> {
  await atOnce(ids, sideBySide, (id) => ask("DELETE", `/containers/${id}?force=true&v=true`));
}
