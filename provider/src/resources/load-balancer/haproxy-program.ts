import { certificateSecrets, routeNames, secretsDirectory } from "@covey/agent/contract";
import { withVariables } from "../../connection";
import { type Balancing, usersSecret } from "./balancing";
import scripts from "./generated.json";
import { logsRequests } from "./request-log";

const ofSecrets = {
  SECRETS: secretsDirectory,
  USERS: usersSecret,
  THUMBPRINT: certificateSecrets.thumbprint,
  CERTIFICATE: certificateSecrets.certificate,
};

const ofRoutes = {
  ROUTES: routeNames.folder,
  ROUTES_BACKENDS: routeNames.backends,
  ROUTES_CERTIFICATES: routeNames.certificates,
};

/**
 * The program is a word of the entrypoint, because agents before 0.3.0 have no `files`. Any change of
 * it replaces the instances, so a load balancer that serves no domains has no line about routes.
 */
export function haproxyProgram(
  balancing: Pick<Balancing, "serves_domains" | "lacksRequestLog" | "listeners">,
): string {
  const whole =
    (logsRequests(balancing) ? scripts["open-request-log"] : "") + scripts["haproxy-program"];
  return balancing.serves_domains
    ? withVariables(scripts["take-routes"] + whole, { ...ofSecrets, ...ofRoutes })
    : withVariables(whole.replaceAll(/^.*routes.*\n/gim, ""), ofSecrets);
}
