import type { ServiceSpec } from "../../../model/service";
import type { FrameworkHost } from "../../../ports/framework";
import { tolerate } from "../../kit/unexpected";

const readAgainMs = 5000;

/** Carries out the request `former-version`, which each decision repeats until it is answered. */
export class FormerVersions {
  private readonly askedMs = new WeakMap<ServiceSpec, number>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "log">,
    private readonly read: (spec: ServiceSpec) => Promise<ServiceSpec | undefined>,
    private readonly answered: (spec: ServiceSpec, former: ServiceSpec) => void,
  ) {}

  begin(spec: ServiceSpec): void {
    const nowMs = this.host.clock.nowMs();
    if (nowMs - (this.askedMs.get(spec) ?? -Infinity) < readAgainMs) return;
    this.askedMs.set(spec, nowMs);
    this.read(spec).then(
      (former) => former && this.answered(spec, former),
      tolerate(this.host, "reading the former version of a service"),
    );
  }
}
