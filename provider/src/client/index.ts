/**
 * The provider's client of a cluster: the agent's API over https, with errors as sentences. Knows
 * nothing of Terraform.
 */
export {
  ApiError,
  isMissing,
  nameDockerApi,
  progressFault,
  UnreachableError,
} from "@covey/agent/contract";
export type { ProgressLine, SshServer } from "@covey/agent/contract";
export { CoveyClient } from "./covey-client";
export type { CoveyClientOptions } from "./covey-client";
export {
  ChannelStream,
  describeEndpoint,
  fromHome,
  hostOfNode,
  hostsInState,
  Route,
  routeChoice,
  runCommand,
  serverName,
  serverOf,
  Sessions,
  SshConnections,
  SshError,
  tailOf,
  Tunnels,
  withSettings,
} from "@covey/agent/client";
export type { Dial, RouteChoice, Session, SshConnection, SshLink } from "@covey/agent/client";
