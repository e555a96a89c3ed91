import type { Construct } from "./engine";
import { Image } from "./image";
import type { Job, JobProps } from "./job";
import { isLate } from "./late";
import { forSystems, type Ground } from "./members/ground";
import { checkedName } from "./names";
import { type Reference, withWholeNames } from "./scope-references";
import type { Service, ServiceProps } from "./service";
import { type SystemClass, SystemTarget } from "./system-target";
import { jobUnits, serviceUnits, volumeUnits } from "./units";
import type { DataVolume, DataVolumeProps } from "./volume";
import type { WorkloadProps } from "./workload";
import { inFull, type Written } from "./written";

/** The scope of a service, job or volume. */
export interface Membership {
  readonly name: string;
  /** Stands for a late name in the ids of constructs. */
  readonly id: string;
}

interface Home {
  readonly cluster: Construct;
  readonly ground: Ground;
  /** Other stacks deploy the same program, and an image belongs to one stack. */
  readonly isShared: boolean;
}

const nameMost = 63;
/** A key that users' props cannot have. It survives a subclass of the cluster that copies them. */
const within = Symbol("scope");

/** The scope that has handed these props to its cluster. */
export function membershipOf(props: object): Membership | undefined {
  return (props as { readonly [within]?: Membership })[within];
}

/**
 * A stage, an app or a preview. In the scope `staging`, the service `web` is `staging-web`, and systems
 * get ports of their own. Made by `Cluster.scope`.
 */
export class Scope extends SystemTarget {
  /** In lower case and with hyphens, so it fits into a domain. */
  readonly name: string;
  readonly #home: Home;
  /**
   * Takes whole names. Its things are children of the cluster, as all others are, so Terraform finds
   * `staging-web` at the same address with and without a scope.
   */
  readonly #ground: Ground;

  /** @internal */
  constructor(own: Membership, home: Home) {
    super(home.cluster, `scope_${own.id}`);
    const { ground, isShared } = home;
    const marked = <P extends object>(props: P): P => ({ ...props, [within]: own });
    const withImage = <P extends WorkloadProps>(props: P): P =>
      isShared && props.image instanceof Image
        ? { ...props, image: props.image.within(own) }
        : props;
    this.name = own.name;
    this.#home = home;
    this.#ground = {
      scopeName: own.name,
      backup: ground.backup,
      get nodes() {
        return ground.nodes;
      },
      addService: (name, props) => ground.addService(this.#fit(name), marked(withImage(props))),
      addJob: (name, props) => ground.addJob(this.#fit(name), marked(withImage(props))),
      addVolume: (name, props) => ground.addVolume(this.#fit(name), marked(props)),
      secretFor: (purpose) => ground.secretFor(purpose),
      passwordFor: (purpose) => ground.passwordFor(purpose),
      requireFirewall: (title, why) => ground.requireFirewall(title, why),
    };
  }

  /** The name under which the cluster knows a thing of this scope: `staging-web` for `web`. */
  nameOf(name: string): string {
    return `${this.name}-${name}`;
  }

  /** Adds a service. A name in its props, as in `links`, means one of this scope; `"/mail"` is outside. */
  addService<Text extends string>(name: string, written: Written<ServiceProps, Text>): Service {
    const props = inFull(`service '${name}'`, written, serviceUnits);
    return this.#ground.addService(this.#newName(name), this.#resolved(`service '${name}'`, props));
  }

  /** Adds a job. Names in its props have the same meaning as in a service's. */
  addJob<Text extends string>(name: string, written: Written<JobProps, Text>): Job {
    const props = inFull(`job '${name}'`, written, jobUnits);
    return this.#ground.addJob(this.#newName(name), this.#resolved(`job '${name}'`, props));
  }

  /** Adds a volume. Its `renamedFrom`, `restoreFrom` and `refreshFrom` take whole names. */
  addVolume<Text extends string>(
    name: string,
    written: Written<DataVolumeProps, Text>,
  ): DataVolume {
    const props = inFull(`volume '${name}'`, written, volumeUnits);
    return this.#ground.addVolume(this.#newName(name), props);
  }

  /** Adds a system of your own: `addSystem(MyStore, "store", props)`. It gets its whole name. */
  addSystem<System, Props>(system: SystemClass<System, Props>, name: string, props: Props): System {
    return new system(forSystems(this.#ground), this.#newName(name), props);
  }

  /** A password that is the same in every deploy of this scope, and another in each other scope. */
  secretFor(purpose: string): string {
    return this.#ground.secretFor(`scope/${this.name}/${purpose}`);
  }

  /** As `secretFor`, but a higher `secretsVersion` changes it. Encrypt no data with it. */
  passwordFor(purpose: string): string {
    return this.#ground.passwordFor(`scope/${this.name}/${purpose}`);
  }

  #newName(name: string): string {
    return this.#fit(this.nameOf(checkedName(`scope '${this.name}': the name`, name)));
  }

  #fit(whole: string): string {
    if (isLate(whole) || whole.length <= nameMost) return whole;
    throw new Error(
      `scope '${this.name}': the name '${whole}' has ${whole.length} characters, but DNS allows ${nameMost}; shorten the scope's name or the name in it by ${whole.length - nameMost}`,
    );
  }

  #resolved<P extends ServiceProps | JobProps>(title: string, props: P): P {
    return withWholeNames(props, (reference) => {
      const { name } = reference;
      if (name.startsWith("/")) return name.slice(1);
      // A late text comes from an object, as `db.link` does, and is whole already.
      if (isLate(name)) return name;
      this.node.addValidation({ validate: () => this.#meansOutside(title, reference) });
      return this.nameOf(name);
    });
  }

  /** A name that this program does not know at all may be that of another stack's thing. */
  #meansOutside(title: string, { prop, kind, name }: Reference): string[] {
    const names = this.#home.cluster.node.children.flatMap((one) =>
      one.node.id.startsWith(kind) && "name" in one ? String(one.name) : [],
    );
    // A name such as `db--primary` leads to a part of a service.
    const ownerOf = (whole: string) => names.find((one) => `${whole}--`.startsWith(`${one}--`));
    const outside = ownerOf(name);
    if (outside === undefined || ownerOf(this.nameOf(name)) !== undefined) return [];
    return [
      `${title} in scope '${this.name}': ${prop} names '${name}', which there means '${this.nameOf(name)}', but the program has only the ${kind} '${outside}'; write "/${name}" for that one`,
    ];
  }
}
