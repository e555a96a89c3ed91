/**
 * Release 0.3.0 applied the `user` of a Marathon app to Docker's containers too, which Mesos does not.
 * Such an app gets Docker's parameter `user`, because its next update would otherwise make it root.
 */
import { below } from "../model/backup/contents";
import { isRecord } from "../model/option-readers";
import { type Json, type Migration, objectIn, type Texts } from "./migration";

interface Posted {
  readonly app?: {
    readonly user?: string;
    readonly container?: {
      readonly type?: string;
      readonly docker?: {
        parameters?: readonly { readonly key: string; readonly value: string }[];
      };
    };
  };
}

export const userOfApps: Migration = {
  // A rollback brings back the definitions in these records.
  reads: (state) =>
    rewritten(state, ["services/"]).flatMap(([place]) => {
      const name = place.slice("services/".length);
      return [`services/good/${name}`, `services/history/${name}/`];
    }),

  // The services come last, because they tell a later master which records to read.
  rewrite: ({ state, records }) => ({
    records: rewritten(records, ["services/good/", "services/history/"]),
    state: rewritten(state, ["services/"]),
  }),
};

function rewritten(texts: Texts, folders: readonly string[]): [string, string][] {
  return folders
    .flatMap((folder) => below(texts, folder))
    .flatMap(([key, text]): [string, string][] => {
      const value = text.includes('"posted"') ? objectIn(text) : undefined;
      const next = JSON.stringify(
        value,
        (_, one: unknown) => (isRecord(one) && withParameter(one)) || one,
      );
      return next === JSON.stringify(value) ? [] : [[key, next]];
    });
}

/** undefined: the value is no service of such an app. */
function withParameter(service: Readonly<Json>): Json | undefined {
  const { marathon, container } = service;
  if (!isRecord(marathon) || !isRecord(container)) return undefined;
  const posted = objectIn(String(marathon["posted"])) as Posted | undefined;
  const { user, container: { type, docker } = {} } = posted?.app ?? {};
  if (user === undefined || user !== container["user"] || type !== "DOCKER" || !docker)
    return undefined;
  const { parameters = [] } = docker;
  if (parameters.some(({ key }) => key === "user")) return undefined;
  docker.parameters = [...parameters, { key: "user", value: user }];
  return { ...service, marathon: { ...marathon, posted: JSON.stringify(posted) } };
}
