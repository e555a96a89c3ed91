import * as z from "zod";
import { domainPattern, scopePattern } from "../model/access/scopes";
import type { Pattern } from "../model/definition/field";
import type { Principal, Right } from "../model/principal";
import { rightRoleProblem, rights } from "../model/principal";
import { amountsSchema, saidOf } from "./frameworks";

const digest = z
  .string()
  .regex(/^[0-9a-f]{64}$/, "must be a SHA-256 in hexadecimal: 64 of 0-9, a-f");

const roles = z.array(
  z.string().superRefine((role, context) => {
    const message = rightRoleProblem(role);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  }),
);

const patterns = ({ regex, rule }: Pattern) =>
  z.array(z.string().regex(regex, `must be ${rule}`)).max(64);

/** The other rights concern frameworks, roles and nodes, which have no scope. */
const withinScopes: readonly string[] = ["read", "launch", "escape"] satisfies Right[];

/**
 * `PUT /v1/principals/NAME`: all settings of the principal; idempotent. Tokens never leave the
 * client: only their digests are sent.
 */
export const principalSchema = z
  .strictObject({
    name: z
      .string()
      .regex(
        /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/,
        "must be 1 to 128 of A-Z, a-z, 0-9, '.', '_', '-', beginning with a letter or digit",
      ),
    rights: z.partialRecord(z.enum(rights), roles.max(64)).default({}),
    tokens: z.array(digest).max(8).default([]),
    certificates: z.array(digest).max(8).default([]),
    limits: z
      .strictObject({
        scopes: patterns(scopePattern).min(1),
        domains: patterns(domainPattern).default([]),
        quota: amountsSchema.default({}),
      })
      .optional(),
    rate: z
      .strictObject({
        callsPerSecond: z.number().gt(0).max(1_000_000),
        queue: z.number().int().min(0).max(512).default(100),
      })
      .optional(),
    commandImage: z.string().min(1).max(512).optional(),
    sealedToken: z.string().min(1).max(512).optional(),
  })
  .superRefine(({ rights: given, limits }, context) => {
    const beyond = Object.keys(given).find((right) => !withinScopes.includes(right));
    if (!limits || beyond === undefined) return;
    const message = `must be one of ${withinScopes.join(", ")} for a principal with scopes: give '${beyond}' to another principal`;
    context.addIssue({ code: "custom", path: ["rights", beyond], message });
  });

export type PrincipalInput = z.input<typeof principalSchema>;

/** Missing settings are absent, never undefined. */
export function toPrincipal(principal: z.output<typeof principalSchema>): Principal {
  const { limits, rate, commandImage, ...said } = principal;
  const given = Object.entries(said.rights).filter(([, where]) => where.length > 0);
  const rightsGiven = Object.fromEntries(given) as Partial<Record<Right, readonly string[]>>;
  return {
    ...said,
    rights: rightsGiven,
    ...(limits && { limits: { ...limits, quota: saidOf(limits.quota) } }),
    ...(rate && { rate }),
    ...(commandImage && { commandImage }),
  };
}
