import { DeployTarget } from "./deploy-target";
import type { Construct } from "./engine";

export interface ExistingClusterProps {
  /** The cluster's name. @default the construct's id */
  readonly name?: string;
  /**
   * The construct's path at the last deploy, from the stack down, such as `"shop"` or `"site/shop"`.
   * Set it if you move the cluster in your program and the state is not a local file.
   * @default a local state tells the former path
   */
  readonly movedFrom?: string;
  /**
   * The cluster has a `network`, and this program's services and jobs shall use it. Only then does
   * its isolation restrict them.
   * @default false
   */
  readonly network?: boolean;
}

/**
 * A cluster that another program describes. The deploy reaches it with the key in
 * `COVEY_ACCESS_KEY`, which `covey principals key` prints, so program and state hold no token.
 */
export class ExistingCluster extends DeployTarget {
  constructor(scope: Construct, id: string, props: ExistingClusterProps = {}) {
    super(scope, id, props);
  }

  protected get reference(): string {
    return this.name;
  }
}
