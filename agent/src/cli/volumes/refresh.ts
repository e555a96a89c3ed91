/** `covey volumes refresh`. The command names only the stage that gets the data; its program names the source. */
import { setTimeout as sleep } from "node:timers/promises";
import type { ApiClient, CallOptions, VolumeView } from "../../contract/index";
import { askPatiently } from "../jobs/ask-patiently";
import { requireScope, type ScopeOptions } from "../scopes";
import { cell } from "../table";
import { everyMs, patience, type Tell } from "./follow";

type Client = Pick<ApiClient, "services" | "jobs" | "volumes" | "actOnVolume">;

interface Asking {
  readonly call: CallOptions;
  readonly tell: Tell;
  /** How long the services may take to become ready on the new data. */
  readonly startWithinMs?: number;
}

/**
 * Resolves when the services are ready on the new data. The cluster goes on if this is interrupted.
 * Throws Error if it gives up.
 */
export async function refresh(
  client: Client,
  { scope }: ScopeOptions,
  { call, tell, startWithinMs = 600_000 }: Asking,
): Promise<VolumeView[]> {
  const ofStage = (all: readonly VolumeView[]): VolumeView[] =>
    all.filter(({ spec, declared }) => declared && spec.refreshFrom && spec.scope === scope);
  const [first] = ofStage(await client.volumes(call));
  if (!first) {
    if (scope !== undefined) await requireScope(client, scope, call);
    throw new Error(
      `no volume ${scope === undefined ? "outside the scopes" : `of scope '${scope}'`} has 'refreshFrom', so nothing was changed: give --scope the stage that gets the data, and declare 'refreshFrom' there`,
    );
  }
  const id = (await client.actOnVolume(first.spec.name, { action: "refresh" })).refresh?.id;
  const told = new Map<string, string>();
  const look = async (): Promise<VolumeView[]> => {
    await sleep(everyMs);
    const all = ofStage(
      await askPatiently((signal) => client.volumes({ signal }), patience, { tell }),
    );
    for (const volume of all) {
      const sentence = volume.refresh?.id === id ? progressOf(volume) : undefined;
      if (sentence !== undefined && sentence !== told.get(volume.spec.name)) tell(sentence);
      told.set(volume.spec.name, sentence ?? "");
    }
    return all;
  };
  const inPhase = (all: readonly VolumeView[], phase?: string): VolumeView[] =>
    all.filter(({ refresh: own }) => own && own.id === id && (phase ?? own.phase) === own.phase);
  let all = await look();
  while (inPhase(all, "staging").length > 0) all = await look();
  const switched = inPhase(all).map(({ spec }) => spec.name);
  if (switched.length === 0) throw failure(all);
  const deadline = AbortSignal.timeout(startWithinMs);
  while (inPhase(all, "starting").length > 0 && !deadline.aborted) all = await look();
  const late = inPhase(all, "starting").map(({ spec }) => `'${spec.name}'`);
  // The next refresh may have begun meanwhile.
  if (late.length === 0) return all.filter(({ spec }) => switched.includes(spec.name));
  throw new Error(
    `all volumes have the new data, but no service is ready on ${late.join(", ")} after ${startWithinMs / 1000} s: 'covey status' says why`,
  );
}

function progressOf({ spec, members, refresh: own }: VolumeView): string | undefined {
  if (own?.phase === "done") return undefined;
  const doing =
    own?.phase === "staging" ? members[0]?.summary : "its service starts on the new data";
  return cell(`${spec.name}: ${doing ?? ""}`);
}

function failure(all: readonly VolumeView[]): Error {
  const causes = all.flatMap(({ spec, members: [first] }) =>
    first?.givenUp === undefined ? [] : `\n${cell(`${spec.name}: ${first.givenUp}`)}`,
  );
  return new Error(`the refresh has failed, and has replaced no data${causes.join("")}`);
}

export function showRefreshed(volumes: readonly VolumeView[]): string {
  return volumes
    .map(({ spec: { name, refreshFrom } }) => {
      return `volume '${name}' has the newest backup of '${refreshFrom?.volume ?? name}'\n`;
    })
    .join("");
}
