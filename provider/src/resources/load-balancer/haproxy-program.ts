import { certificateSecrets, secretsDirectory } from "@covey/agent/contract";
import { withVariables } from "../../connection";
import { usersSecret } from "./balancing";
import scripts from "./generated.json";

/** The program is a word of the entrypoint, because agents before 0.3.0 have no `files`. */
export const haproxyProgram = withVariables(scripts["haproxy-program"], {
  SECRETS: secretsDirectory,
  USERS: usersSecret,
  THUMBPRINT: certificateSecrets.thumbprint,
  CERTIFICATE: certificateSecrets.certificate,
});
