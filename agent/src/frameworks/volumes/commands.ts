import {
  type VolumeAction,
  volumeActionSchema,
  volumeSchema,
  type VolumeView,
} from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { importPieceSchema, importSchema, type ImportView } from "../../contract/volume";
import { readStored } from "../../model/definition/read";
import type { JobSpec } from "../../model/job";
import { everyRole } from "../../model/principal";
import { type ImportPiece, type NodeSource, sourceText } from "../../model/volume/import";
import { volumeFields, type VolumeSpec } from "../../model/volume/volume";
import { byName, seenBy } from "../../ports/control";
import type { Deed } from "../../ports/control/watch";
import type { BuiltInFramework, FrameworkRequest, FrameworkRoute } from "../../ports/framework";
import { backupJobs } from "./backup-jobs";

/** The commands for users. Each throws ControlError. */
export interface VolumesCommands {
  volumes(): VolumeView[];
  volume(name: string): VolumeView;
  /** `jobs` hold the secrets of its repositories. `filling`: as `fillingField`. */
  putVolume(spec: VolumeSpec, jobs: readonly JobSpec[], filling?: string): Promise<VolumeView>;
  deleteVolume(name: string): Promise<void>;
  /** Resolves when the wish is stored. */
  actOnVolume(name: string, action: VolumeAction): Promise<VolumeView>;
  /** `to`: the node for a volume that has none. */
  beginImport(name: string, to?: string): Promise<ImportView>;
  beginImportFromNode(name: string, source: NodeSource, to?: string): Promise<ImportView>;
  continueImport(name: string, piece: ImportPiece): Promise<ImportView>;
  cancelImport(name: string, id: string): Promise<ImportView>;
}

function deed(done: string, name: string): Deed {
  return { kind: "volume", name, text: `${done} volume '${name}'` };
}

const actionsDone: Readonly<Record<VolumeAction["action"], string>> = {
  move: "began a move of",
  snapshot: "asked for a snapshot of",
  replace: "replaced the data of",
  "restore-snapshot": "restored a snapshot of",
  "restore-copy": "restored an old copy of",
  "restore-backup": "restored a backup of",
  "restore-time": "restored an earlier time of",
  drill: "began a drill of",
  refresh: "began a refresh of the scope of",
  "delete-copy": "deleted an old copy of",
  "delete-data": "deleted the data of",
};

export const rules: BuiltInFramework<VolumesCommands>["rules"] = {
  volumes: {
    right: "read",
    only: seenBy(({ spec }: VolumeView) => spec.name),
    doing: () => "see volumes",
    unseen: () => [],
  },
  volume: { right: "read", about: byName, doing: (name) => `see volume '${name}'` },
  putVolume: {
    right: "launch",
    about: ({ name }) => name,
    admitted: (admission, spec, _jobs, filling) =>
      admission.definition({ kind: "volume", spec }, { filling }),
    doing: ({ name }) => `change volume '${name}'`,
    done: ({ name }) => deed("declared", name),
  },
  deleteVolume: {
    right: "launch",
    about: byName,
    doing: (name) => `remove volume '${name}'`,
    done: (name) => deed("removed", name),
  },
  actOnVolume: {
    right: "launch",
    about: byName,
    doing: (name) => `change volume '${name}'`,
    done: (name, { action }) => deed(actionsDone[action], name),
  },
  beginImport: {
    right: "launch",
    about: byName,
    doing: (name) => `change volume '${name}'`,
    done: (name) => deed("began an import into", name),
  },
  // A node's files include the keys of the cluster.
  beginImportFromNode: {
    right: "operate",
    role: everyRole,
    doing: () => "read the files of a node",
    done: (name, source) => deed(`began an import of ${sourceText(source)} into`, name),
  },
  continueImport: { right: "launch", about: byName, doing: (name) => `change volume '${name}'` },
  cancelImport: {
    right: "launch",
    about: byName,
    doing: (name) => `change volume '${name}'`,
    done: (name) => deed("cancelled an import into", name),
  },
};

export const routes: readonly FrameworkRoute<VolumesCommands>[] = [
  serve(api.volumes, (volumes) => volumes.volumes()),
  serve(api.volume, (volumes, request) => volumes.volume(request.name())),
  serve(api.putVolume, put),
  serve(api.deleteVolume, (volumes, request) => volumes.deleteVolume(request.name())),
  serve(api.actOnVolume, (volumes, request) =>
    volumes.actOnVolume(request.name(), request.body(volumeActionSchema, "the action")),
  ),
  serve(api.beginImport, (volumes, request) => {
    const { source, to } = request.body(importSchema, "the import");
    return source
      ? volumes.beginImportFromNode(request.name(), source, to)
      : volumes.beginImport(request.name(), to);
  }),
  serve(api.continueImport, (volumes, request) => {
    const { offset } = request.query(importPieceSchema);
    return volumes.continueImport(request.name(), {
      key: request.part("id"),
      offset,
      data: request.bytes(),
    });
  }),
  serve(api.cancelImport, (volumes, request) =>
    volumes.cancelImport(request.name(), request.part("id")),
  ),
];

function put(volumes: VolumesCommands, request: FrameworkRequest): Promise<VolumeView> {
  const asked = request.named(volumeSchema, "volume");
  const jobs = backupJobs(asked, (text) => request.digest(text));
  return volumes.putVolume(readStored(volumeFields, asked), jobs, asked.filling);
}
