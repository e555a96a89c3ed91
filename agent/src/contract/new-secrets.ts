import * as z from "zod";

const certificate = z.string().max(16_384).includes("BEGIN CERTIFICATE");
const privateKey = z.string().max(16_384).includes("PRIVATE KEY");
const key32 = z.base64().length(44);

/** One step of an agent towards new secrets. Each names the new token, and may be repeated. */
export const secretsStepSchema = z.discriminatedUnion("step", [
  z.strictObject({
    step: z.literal("trust"),
    token: z.guid(),
    gossipKey: key32,
    /** Only voters get the private key. */
    authority: z.strictObject({ certificate, privateKey: privateKey.optional() }),
  }),
  z.strictObject({
    step: z.literal("use"),
    token: z.guid(),
    consulGossipKey: key32,
    /** The node's certificate from the new authority. */
    certificate,
    privateKey,
  }),
  z.strictObject({ step: z.literal("drop"), token: z.guid() }),
]);

export type SecretsStep = z.output<typeof secretsStepSchema>;

/** `GET /v1/agent/secrets` */
export interface SecretsView {
  /**
   * `trusting`: the agent accepts new secrets too. `using`: it presents them. `restarted`: it has
   * only the new ones, but Consul's old token and the mesh's old key may still work. `settled`: no
   * rotation is under way.
   */
  readonly stage: "trusting" | "using" | "restarted" | "settled";
  /** The certificate of the authority whose secrets the agent presents, PEM. */
  readonly authority: string;
  /** The API of each node that this agent considers alive, by name. */
  readonly apis: Readonly<Record<string, string>>;
}
