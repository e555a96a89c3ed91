/** Reaching machines, and installing and removing nodes on them. Knows nothing of Terraform. */
export {
  assertKeyPair,
  beginningMs,
  fingerprint,
  isCurrent,
  issueNodeCertificate,
  makeAuthority,
} from "./install/certificates";
export type { BootKind } from "./boot/boot-entry";
export type { KeyPair, NodeCertificateRequest } from "./install/certificates";
export type { CommandResult, Connection, InterfaceAddress } from "./connection";
export { findConsul } from "./install/consul";
export type { ConsulSearch, FoundConsul } from "./install/consul";
export { checkFirewall, orWithoutFirewall } from "./install/firewall";
export type { FirewallPlace } from "./install/firewall";
export { digestOf, fileDigest } from "./digest";
export { fromHome } from "../client";
export { optOut, type Protection, protections } from "./opt-out";
export { InstallError, reasonOf } from "./install-error";
export { installFiles, restarted } from "./install/install";
export { parseIpv4, parseSubnet } from "./network/ipv4";
export { Keeper } from "./keep-running/keeper";
export { listeningAddress } from "./network/listening-address";
export { LocalConnection } from "./local";
export { Machines } from "./machines";
export type { NodeTarget } from "./machines";
export { ensureAddress, networkName, planAddress } from "./network/node-network";
export type { AddressPlan, NodeName } from "./network/node-network";
export { nodePaths, runtimeHashOf, runtimePath } from "./install/node-paths";
export type { NodePaths } from "./install/node-paths";
export { checkDataDirectory, checkEngine, checkPorts, installedOwner } from "./install/preflight";
export type { NeededPort } from "./install/preflight";
export type { Operation } from "./connection";
export type { Program } from "./install/program";
export { ProgramHashes } from "./install/program-hash";
export { runtimeFor, runtimesIn } from "./install/runtimes";
export type { Runtime, Runtimes } from "./install/runtimes";
export { withVariables } from "./shell/quoting";
export { isSameMachine } from "./ssh/ssh-target";
export type { SshTarget } from "./ssh/ssh-target";
export { consulSupply, ConsulSupply } from "./supply/consul-supply";
export { removeRemains, stopNode } from "./install/uninstall";
export { KeyedMutex } from "./keyed-mutex";
export { Semaphore } from "./semaphore";
export { stopByHand } from "./keep-running/stop-by-hand";
