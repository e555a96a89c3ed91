import { fenceFields, fenceProblem, type FenceSettings } from "../model/fence";
import { schemaOf } from "./from-definition";

/** `PUT /v1/fence`. */
export const fenceSchema = schemaOf(fenceFields).superRefine((settings, context) => {
  const message = fenceProblem(settings);
  if (message !== undefined) context.addIssue({ code: "custom", message });
});

/** `GET /v1/fence` (master). */
export interface FenceView {
  /** With a digest in place of the secret. undefined: the cluster has no fence. */
  readonly settings?: (Omit<FenceSettings, "secret"> & { readonly digest: string }) | undefined;
}
