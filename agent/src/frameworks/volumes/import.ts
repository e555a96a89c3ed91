/** `covey volumes import`: an archive fills a staged copy, which then takes over as after a restore. */
import type { ImportView } from "../../contract/volume";
import { errorMessage } from "../../model/error-message";
import { importLimits, type ImportPiece, type NodeSource } from "../../model/volume/import";
import {
  advanced,
  freshMember,
  type Staged,
  type Volume,
  withoutCopy,
  withoutDrill,
  withoutStaged,
} from "../../model/volume/record";
import { ControlError } from "../../ports/control";
import { tolerate } from "../kit/unexpected";
import type { DiskAccount } from "./disk-account";
import { chooseHome, type ImportRequest, layoutOf, mountedParts } from "./import-home";
import type { Pass, Step } from "./pass";
import { type Registry, withMember } from "./registry";
import { switched } from "./restore";

/** Throws ControlError. */
export async function beginImport(
  registry: Registry,
  account: DiskAccount,
  request: ImportRequest,
): Promise<ImportView> {
  const { name, source } = request;
  const { random, clock } = registry.host;
  const key = random.hex(8);
  const staging = (): Volume => withImport(registry, account, request, key);
  // The refusals come first, so that no node is asked for files in vain.
  staging();
  const archive = source ? await offered(registry, source) : ({ kind: "upload", key } as const);
  await registry.update(() => {
    const next = staging();
    const needs = { subpaths: mountedParts(registry, name), layout: layoutOf(registry, name) };
    registry.imports.set(name, { key, archive, needs, heardMs: clock.nowMs() });
    return [next];
  });
  return viewOf(registry, name, key);
}

function withImport(
  registry: Registry,
  account: DiskAccount,
  request: ImportRequest,
  key: string,
): Volume {
  const volume = withoutDrill(registry.get(request.name), "an import");
  const [first = freshMember] = volume.states;
  const refuseFor = (why: string | undefined): void => {
    if (why) throw new ControlError("conflict", `volume '${volume.name}' takes no import: ${why}`);
  };
  refuseFor(
    first.staged
      ? `another import or a restore is under way; try again afterwards, or ${importLimits.silenceMs / 1000} s after an import was killed`
      : obstacleOf(volume),
  );
  const copy = registry.newCopy(volume, chooseHome(registry, account, request));
  const staged = { job: "", backup: "", key, copy, claims: [], imported: true };
  const rest = first.fresh ? withoutCopy(first) : first;
  return withMember(volume, 0, advanced(rest, { staged, givenUp: undefined }));
}

function obstacleOf({
  removed,
  members,
  storage,
  states: [first = freshMember],
}: Volume): string | undefined {
  if (removed) return "it is not declared any more; deploy it first";
  if (members > 1)
    return "its members get their data from each other; import while it has one member, or use its program's own tools";
  if (storage ?? first.copy?.storage)
    return "an import fills only a node's disk; deploy it without 'storage' and import, and use 'covey volumes move' to take data off and onto the storage";
  if (first.restore) return "it is being restored; try again afterwards";
  return first.move && "it is moving; try again afterwards";
}

/** The key is never stored or shown, so only the node of the new copy can ask for the files. */
async function offered({ host, master, world }: Registry, source: NodeSource) {
  const [{ node }, key] = [source, host.random.hex(16)];
  if (!master.isAttached(node))
    throw new ControlError(
      "conflict",
      `there is no available node '${node}': 'covey nodes' lists them`,
    );
  await world.importCalls.offer(key, source).catch((error: unknown) => {
    throw new ControlError("conflict", `node ${node}: ${errorMessage(error)}`);
  });
  return { kind: "node", node, key } as const;
}

export async function continueImport(
  registry: Registry,
  name: string,
  piece: ImportPiece,
): Promise<ImportView> {
  const [view, running] = [viewOf(registry, name, piece.key), registry.imports.get(name)];
  if (view.node === undefined || running?.key !== piece.key) return view;
  running.heardMs = registry.host.clock.nowMs();
  // If the node stays silent, the member's loop gives the import up.
  const isTaken = await registry.world.importCalls
    .send(view.node, piece)
    .catch(tolerate(registry.host, "passing on a piece of an import"));
  return { ...view, isTaken: isTaken ?? false };
}

export async function cancelImport(
  registry: Registry,
  name: string,
  id: string,
): Promise<ImportView> {
  await registry.update(() => {
    const volume = registry.get(name);
    const [first] = volume.states;
    if (first?.staged?.key !== id) return [];
    return [withMember(volume, 0, withoutStaged(first, "its import was cancelled"))];
  });
  return viewOf(registry, name, id);
}

function viewOf(registry: Registry, name: string, id: string): ImportView {
  const { staged, restoreId, givenUp } = registry.get(name).states[0] ?? freshMember;
  if (staged?.key === id) return { id, state: "copying", node: staged.copy.node };
  if (restoreId === id) return { id, state: "done" };
  return { id, state: "failed", problem: givenUp ?? "its import was given up for another change" };
}

/** An archive is sent only once, so the first failure ends the import. */
export const receive: Step = async (pass) => {
  const { member, volume, registry } = pass;
  const { staged } = member;
  if (!staged?.imported) return undefined;
  const running = registry.imports.get(volume.name);
  if (running?.key !== staged.key)
    return withoutStaged(member, "its import failed: the master has changed; try again");
  running.failure ??= obstacleOf(volume) ?? absenceOf(pass, staged, running.heardMs);
  if (running.failure !== undefined)
    return withoutStaged(member, `its import failed: ${running.failure}`);
  pass.isBusy = true;
  const copy = await pass
    .make(staged.copy, { archive: running.archive, ...running.needs })
    .catch((error: unknown) => {
      running.failure = errorMessage(error);
      return undefined;
    });
  if (copy) await pass.store(switched(registry, volume, { ...staged, copy }));
  return undefined;
};

function absenceOf(pass: Pass, { copy }: Staged, heardMs: number): string | undefined {
  if (!pass.isThere(copy)) return `node ${copy.node} is unavailable`;
  const { silenceMs } = importLimits;
  const isSilent = pass.registry.host.clock.nowMs() - heardMs > silenceMs;
  return isSilent ? `the command has not called for ${silenceMs / 1000} s` : undefined;
}
