import { dependOn } from "../depend-on";
import { type Construct, Lazy } from "../engine";
import { Fence } from "../generated/fence";
import { given } from "../given";
import type { Node } from "../node";
import type { Cloud } from "./cloud";

interface Fenced {
  readonly node: Node;
  readonly id: string;
}

/** @returns a function that puts one more server behind the cloud's fence, if that has one */
export function declareFence(
  cluster: Construct & { readonly accessKey: string },
  { kind, region, settings: { fence } }: Cloud,
): (server: Fenced) => void {
  if (!fence) return () => undefined;
  const servers: { node: string; id: string }[] = [];
  const login =
    "token" in fence
      ? { secret: fence.token }
      : { region, accessKeyId: fence.accessKeyId, secret: fence.secretAccessKey };
  // A node's id is its name, which has no underscore.
  const resource = new Fence(cluster, "cluster_fence", {
    cluster: cluster.accessKey,
    cloud: kind,
    ...login,
    ...given(fence, "endpoint"),
    ...(fence.after && { afterMs: fence.after.toMilliseconds() }),
    servers: Lazy.anyValue({ produce: () => servers }),
  });
  return ({ node, id }) => {
    servers.push({ node: node.name, id });
    // The fence ends before a destroy removes the first node.
    dependOn(resource, node);
  };
}
