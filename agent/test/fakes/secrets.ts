import type { SecretsControl } from "../../src/ports/control/secrets";

/** Lets an API serve the routes of a rotation, for tests that take no step of one. */
export const unchangedSecrets = {
  nextToken: () => undefined,
  digestKeyOf: (token: string) => token,
} as SecretsControl;
