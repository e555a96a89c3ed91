import type { ServiceVersionView } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import { ControlError } from "../../../ports/control";
import type { GoodVersions } from "./good-versions";
import type { History } from "./history";
import { sameContainers, specVersion } from "./version";
import {
  afterManualRollback,
  definitionFrom,
  formerOf,
  goodBefore,
  type Past,
  rollbackTargetOf,
  withImageOf,
} from "./way-back";

/** Reads the records that the choices of `way-back.ts` need, and the definition that they choose. */
export class EarlierVersions {
  /** `live`: the passwords that the cluster's services accept. */
  constructor(
    private readonly good: Pick<GoodVersions, "lastGood" | "specOf">,
    private readonly history: Pick<History, "views" | "specOf">,
    private readonly live: () => ReadonlySet<string>,
  ) {}

  /** The newest first. */
  views(name: string): Promise<ServiceVersionView[]> {
    return this.history.views(name, this.good.lastGood(name));
  }

  /** The last good version of the service, unless this definition has it. */
  goodBefore(spec: ServiceSpec): string | undefined {
    return goodBefore(specVersion(spec), this.good.lastGood(spec.name));
  }

  /** The definition that serves while this one waits. */
  async former(spec: ServiceSpec): Promise<ServiceSpec | undefined> {
    return this.specOf(spec.name, formerOf(spec, await this.pastOf(spec.name)));
  }

  async withGoodImage(stored: ServiceSpec | undefined, wanted: ServiceSpec): Promise<ServiceSpec> {
    const version = stored && !sameContainers(stored, wanted) ? this.goodBefore(stored) : undefined;
    if (version === undefined) return wanted;
    return withImageOf(await this.good.specOf(wanted.name, version), wanted);
  }

  /** The definition that `covey rollback` stores. Throws ControlError. */
  async forRollback(present: ServiceSpec, to: string | undefined): Promise<ServiceSpec> {
    const { name } = present;
    const version = to ?? rollbackTargetOf(present, await this.pastOf(name));
    const target = await this.specOf(name, version);
    if (!target)
      throw new ControlError(
        to === undefined ? "conflict" : "not-found",
        `service '${name}' has no ${to === undefined ? "earlier version" : `version '${to}'`} to go back to: 'covey history ${name}' lists them`,
      );
    const after = afterManualRollback(present, target, this.live());
    if (!after)
      throw new ControlError(
        "conflict",
        `version '${version}' of service '${name}' differs only in a password that a deploy has replaced: choose another version from 'covey history ${name}' by --to, or change the password back in the program`,
      );
    return after;
  }

  private async pastOf(name: string): Promise<Past> {
    const lastGood = this.good.lastGood(name);
    return { lastGood, history: await this.history.views(name, lastGood) };
  }

  private async specOf(
    name: string,
    version: string | undefined,
  ): Promise<ServiceSpec | undefined> {
    if (version === undefined) return undefined;
    const good = await this.good.specOf(name, version);
    return definitionFrom(await this.history.specOf(name, version), good);
  }
}
