import { DeployTarget } from "./deploy-target";
import { type Construct, TerraformStack } from "./engine";
import { generatedSecret } from "./passwords";
import type { SharedBackup } from "./inherited-backup";
import { backupUnits } from "./units";
import { inFull, type Written } from "./written";
import { checked } from "./late";
import type { Ground } from "./members/ground";

const seedLeast = 16;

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
   * This program's services and jobs use the cluster's network, whose isolation keeps them apart from
   * other stacks. A cluster without a network needs `false`, and all containers then reach each other.
   * @default true
   */
  readonly network?: boolean;
  /**
   * A secret of at least 16 characters that never changes, such as a `secretVariable`. The passwords
   * of this program's data systems are generated from it.
   * @default none: the program cannot add data systems
   */
  readonly seed?: string;
  /**
   * A restic repository for this program's volumes and databases. With `false`, their data may be lost.
   * @default none: on servers, the plan refuses each volume that says nothing of its backup
   */
  readonly backup?: Written<SharedBackup> | false;
}

/**
 * A cluster that another program describes. The deploy reaches it with the key in
 * `COVEY_ACCESS_KEY`, which `covey principals key` prints, so program and state hold no token.
 */
export class ExistingCluster extends DeployTarget {
  protected override readonly isShared = true;
  protected readonly ground: Ground;
  readonly #parts: Ground = {
    nodes: [],
    addService: (name, props) => this.addService(name, props),
    addJob: (name, props) => this.addJob(name, props),
    addVolume: (name, props) => this.addVolume(name, props),
    secretFor: (purpose) => this.secretFor(purpose),
    passwordFor: (purpose) => this.passwordFor(purpose),
    requireFirewall: (title, why = "has no passwords") => {
      throw new Error(
        `${title} ${why}, and an ExistingCluster does not know whether cluster '${this.name}' has a firewall; add it in the program that has the Cluster`,
      );
    },
  };
  readonly #seed: string | undefined;

  /** @throws Error if `seed` is too short */
  constructor(scope: Construct, id: string, props: ExistingClusterProps = {}) {
    super(scope, id, props);
    if (props.network !== false) this.stackName = TerraformStack.of(this).node.id;
    const backup =
      props.backup && inFull<SharedBackup>(`cluster '${this.name}'`, props.backup, backupUnits);
    this.ground = { ...this.#parts, backup };
    this.#seed = checked(
      props.seed,
      (known) => known === undefined || known.length >= seedLeast,
      () =>
        new Error(
          `cluster '${this.name}': seed must have at least ${seedLeast} characters; 'openssl rand -hex 16' prints a good one`,
        ),
    );
  }

  get hasNetwork(): boolean {
    return this.stackName !== undefined;
  }

  /** The same as `secretFor`, because a rotation of the cluster does not change this `seed`. */
  passwordFor(purpose: string): string {
    return this.secretFor(purpose);
  }

  /**
   * A password that is the same in every deploy with this `seed`.
   * @throws Error without `seed`
   */
  secretFor(purpose: string): string {
    if (this.#seed !== undefined) return generatedSecret(purpose, this.#seed);
    throw new Error(
      `cluster '${this.name}' cannot generate the password '${purpose}', because an ExistingCluster lacks the cluster's seed; give it one of its own, as in { seed: secretVariable(stack, "seed") }, and never change that`,
    );
  }

  protected get reference(): string {
    return this.name;
  }
}
