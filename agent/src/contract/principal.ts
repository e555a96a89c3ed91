import * as z from "zod";
import type { Principal, Right } from "../model/principal";
import { rightRoleProblem, rights } from "../model/principal";

const digest = z
  .string()
  .regex(/^[0-9a-f]{64}$/, "must be a SHA-256 in hexadecimal: 64 of 0-9, a-f");

const roles = z.array(
  z.string().superRefine((role, context) => {
    const message = rightRoleProblem(role);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  }),
);

/**
 * `PUT /v1/principals/NAME`: all settings of the principal; idempotent. Tokens never leave the
 * client: only their digests are sent.
 */
export const principalSchema = z.strictObject({
  name: z
    .string()
    .regex(
      /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/,
      "must be 1 to 128 of A-Z, a-z, 0-9, '.', '_', '-', beginning with a letter or digit",
    ),
  rights: z.partialRecord(z.enum(rights), roles.max(64)).default({}),
  tokens: z.array(digest).max(8).default([]),
  certificates: z.array(digest).max(8).default([]),
  rate: z
    .strictObject({
      callsPerSecond: z.number().gt(0).max(1_000_000),
      queue: z.number().int().min(0).max(512).default(100),
    })
    .optional(),
  commandImage: z.string().min(1).max(512).optional(),
  sealedToken: z.string().min(1).max(512).optional(),
});

export type PrincipalInput = z.input<typeof principalSchema>;

/** Missing settings are absent, never undefined. */
export function toPrincipal(principal: z.output<typeof principalSchema>): Principal {
  const { rate, commandImage, ...said } = principal;
  const given = Object.entries(said.rights).filter(([, where]) => where.length > 0);
  const rightsGiven = Object.fromEntries(given) as Partial<Record<Right, readonly string[]>>;
  return {
    ...said,
    rights: rightsGiven,
    ...(rate && { rate }),
    ...(commandImage && { commandImage }),
  };
}
