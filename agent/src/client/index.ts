/** How the command line and the provider reach an agent, directly or through SSH. */
export { contextOf } from "./handshake";
export { httpsExchange } from "./https-exchange";
export { Route, routeChoice } from "./route";
export type { RouteChoice } from "./route";
export { runCommand } from "./run-command";
export type { Dial } from "./sender";
export { ChannelStream, tailOf } from "./ssh/channel-stream";
export { fromHome } from "./ssh/home-path";
export { hostOfNode, hostsInState, machinesInState, serverOf, withSettings } from "./ssh/hosts";
export { Sessions } from "./ssh/sessions";
export type { Session } from "./ssh/sessions";
export { SshConnections } from "./ssh/ssh-connection";
export type { SshConnection } from "./ssh/ssh-connection";
export type { SshLink } from "./ssh/ssh-link";
export { describeEndpoint, serverName, SshError } from "./ssh/ssh-target";
export { Tunnels } from "./ssh/tunnels";
