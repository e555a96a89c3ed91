/** Apart from `what-if.ts`, whose fields the provider needs without the library of schemas. */
import * as z from "zod";
import { survivalFields } from "../model/survival";
import { schemaOf } from "./from-definition";
import { plannedChangesFields } from "./what-if";

export const survivalSchema = schemaOf(survivalFields);
export const plannedChangesSchema = schemaOf(plannedChangesFields);

export const whatIfSchema = z.strictObject({
  /** Names, separated by commas. */
  nodes: z.string().min(1).max(4096).optional(),
});
