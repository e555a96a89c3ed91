/** The steps that `covey reboot --update` adds for each machine. */
import { errorMessage } from "../../contract/index";
import type { CheckResult } from "../../model/node/self-test";
import {
  Failure,
  leaseOn,
  loginEveryMs,
  type PackageStep,
  type Site,
  type Target,
  waitUntil,
} from "./site";

/** The node still serves meanwhile, so a slow or dead mirror costs no downtime. */
export function download(site: Site, target: Target): Promise<void> {
  return runStep(site, target, "download", () => Promise.resolve());
}

/** The node's tasks stay stopped meanwhile, because a package may restart Docker. */
export function install(site: Site, target: Target): Promise<void> {
  return runStep(site, target, "install", leaseOn(site, [target.name], "reboot").renewIfDue);
}

async function runStep(
  site: Site,
  { name, machine }: Target,
  step: PackageStep,
  meanwhile: () => Promise<void>,
): Promise<void> {
  site.tell(`${name}: ${step}ing packages`);
  const look = async (): Promise<string[]> => {
    await meanwhile();
    const state = await machine.packages(step);
    if (typeof state === "object")
      throw new Failure(`${name} could not ${step} its packages: ${state.failure}`);
    return state === "done" ? [] : ["its package manager still runs"];
  };
  await waitUntil(site, `${name} to ${step} its packages`, look, loginEveryMs);
}

/** Waits, because Consul and the tunnel need a moment after a boot. */
export async function awaitSelfTest(site: Site, name: string): Promise<void> {
  site.tell(`${name}: testing`);
  const look = async (): Promise<string[]> => faultsIn(await site.selfTestOf(name));
  await waitUntil(site, `${name} to pass its self-test`, look, loginEveryMs).catch(
    (cause: unknown) => {
      throw new Error(
        `${errorMessage(cause)}\nNo further machine was touched. Repair ${name} until 'covey doctor ${name}' passes. Then run the same command again to continue`,
        { cause },
      );
    },
  );
}

/** A test that has started no container proves nothing. */
function faultsIn(checks: readonly CheckResult[]): string[] {
  const errors = checks.filter(({ status }) => status === "error");
  if (errors.length > 0) return errors.map(({ check, message }) => `${check}: ${message}`);
  const hasStarted = checks.some(({ check, status }) => check === "start" && status === "ok");
  return hasStarted ? [] : ["its self-test has not started a container"];
}
