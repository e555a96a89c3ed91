/**
 * The defaults that follow a node's host. A server is closed, encrypted and prepared. The machine
 * that deploys and a container need no rights or tools for any of that.
 */
import { defaultIsolation } from "@covey/agent/contract";
import { type Protection, protections } from "../../connection";
import { isUnknown, PluginError, UNKNOWN } from "../../plugin";
import type { MeshPreset } from "../keys/join-key";
import { allKnown } from "../known";
import type { NodePlan } from "./schema/schema";

type Defaulted = Pick<NodePlan, Protection | "prepare">;

/**
 * The plan and the state hold what the node has, so null means that a part is off.
 * @param ssh as planned, which has the default user
 * @throws PluginError if a part is both set and left out
 */
export function hostDefaults(config: NodePlan, ssh: NodePlan["ssh"]): Defaulted {
  const { without } = config;
  const orDefault = <Part extends Protection>(part: Part, usual: NodePlan[Part]) => {
    const isLeftOut = (one: Protection): boolean => allKnown(without) && !!without?.includes(one);
    if (config[part] !== null && isLeftOut(part)) throw contradiction(config, part);
    if (config[part] !== null || ssh === null) return config[part];
    if (isUnknown(ssh) || !allKnown(without)) return UNKNOWN;
    return protections.slice(0, protections.indexOf(part) + 1).some(isLeftOut) ? null : usual;
  };
  return {
    firewall: orDefault("firewall", { allow: null, close_anyway: null }),
    encryption: orDefault("encryption", { mtu: null }),
    network: withIsolation(orDefault("network", { range: null, isolation: null })),
    prepare: config.prepare ?? mayPrepare(ssh),
  };
}

function withIsolation(network: NodePlan["network"]): NodePlan["network"] {
  if (network === null || isUnknown(network)) return network;
  return { ...network, isolation: network.isolation ?? defaultIsolation };
}

/** The timing of a node whose cluster names none. */
export function defaultMesh(isOverSsh: boolean): MeshPreset {
  return isOverSsh ? "lan" : "local";
}

/** Another user could install nothing, and may have a machine that lacks nothing. */
function mayPrepare(ssh: NodePlan["ssh"]): NodePlan["prepare"] {
  if (ssh === null || isUnknown(ssh)) return ssh;
  if (ssh.user === "root" || ssh.sudo === true) return true;
  return isUnknown(ssh.user) || isUnknown(ssh.sudo) ? UNKNOWN : null;
}

function contradiction({ name }: NodePlan, part: Protection): PluginError {
  return new PluginError(
    `Node '${String(name)}' contradicts itself`,
    `It has '${part}', and 'without' lists "${part}". Remove one of the two.`,
    ["without"],
  );
}
