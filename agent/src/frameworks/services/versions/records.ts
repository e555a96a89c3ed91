/** The JSON records of services. */
import type { RolledBack, ServiceVersionView } from "../../../contract/index";
import { listOf, text } from "../../../model/option-readers";
import { serviceFields, type ServiceSpec } from "../../../model/service";
import type { ImageBuild } from "../../../model/task/task";
import type { RecordKind } from "../../kit/record-reader";
import { definedBy, number, optional, shapeOf } from "../../kit/record-shape";
import { frameworkName as framework } from "../placement/task";

const spec = definedBy(serviceFields);
const imagesStay = "and no built image is removed";

/** A service's last good version. */
export interface Kept {
  readonly version: string;
  readonly spec: ServiceSpec;
}

export const goodRecords: RecordKind<Kept> = {
  framework,
  folder: "good/",
  read: shapeOf<Kept>({ version: text, spec }),
  effect: `that service has no automatic rollback until a version has proved good, ${imagesStay}`,
};

/** A service's last rollback. */
export type Rollback = RolledBack & { readonly to: string };

const ofNodes = listOf(shapeOf<{ node: string; message: string }>({ node: text, message: text }));

export const rollbackRecords: RecordKind<Rollback> = {
  framework,
  folder: "back/",
  read: shapeOf<Rollback>({
    ...{ from: text, to: text, why: text, atMs: number },
    ...{ refusals: ofNodes, failures: ofNodes },
  }),
  effect: "that service's last rollback is not shown",
};

/** One change of a service, under the name `SERVICE/TIME`. */
export interface Entry extends Omit<ServiceVersionView, "state" | "replacing"> {
  /** Whole, so that it can come back. */
  readonly spec: ServiceSpec;
  /** The version that this change rolled back. */
  readonly tookBack?: string | undefined;
  /** The image of the version before this change. Its own entry was written before it had one. */
  readonly replaced?: { readonly version: string; readonly build: ImageBuild } | undefined;
}

export const historyRecords: RecordKind<Entry> = {
  framework,
  folder: "history/",
  read: shapeOf<Entry>({
    version: text,
    image: text,
    atMs: number,
    by: optional(text),
    changed: listOf(text),
    note: optional(text),
    spec,
    tookBack: optional(text),
    replaced: optional(
      shapeOf<NonNullable<Entry["replaced"]>>({
        version: text,
        build: definedBy(serviceFields.imageBuild.fields),
      }),
    ),
  }),
  effect: `that service's history lacks a version, ${imagesStay}`,
};
