import {
  balancerSockets,
  certificateSecrets,
  routeNames,
  secretsDirectory,
} from "@covey/agent/contract";
import { withVariables } from "../../connection";
import { usersSecret } from "./balancing";
import scripts from "./generated.json";

/** Any change of it replaces the instances of all load balancers. */
export const haproxyProgram = withVariables(scripts["haproxy-program"], {
  SECRETS: secretsDirectory,
  USERS: usersSecret,
  THUMBPRINT: certificateSecrets.thumbprint,
  CERTIFICATE: certificateSecrets.certificate,
  ADMIN_LINK: balancerSockets.admin,
  MASTER_SOCKET: balancerSockets.master,
  ROUTES: routeNames.folder,
  ROUTES_BACKENDS: routeNames.backends,
  ROUTES_PATHS: routeNames.paths,
  ROUTES_SETTINGS: routeNames.settings,
  ROUTES_CERTIFICATES: routeNames.certificates,
});

/** A command that fails while a port has all the connections that it may have. */
export const roomCheck = [
  "sh",
  "-c",
  withVariables(scripts["has-room"], { ADMIN_LINK: balancerSockets.admin }),
];
