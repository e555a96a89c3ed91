/**
 * Changes a service that Marathon's API did not make. Only the difference between the two
 * definitions reaches it, so it keeps its secrets and all else that an app cannot express.
 */
import { isDeepStrictEqual } from "node:util";
import { asWritten } from "../../frameworks/services/versions/version";
import { readStored } from "../../model/definition/read";
import { serviceFields, type ServiceSpec } from "../../model/service";
import { mostFailures } from "../../model/task/health";
import type { App } from "./apps";
import { type AppDefinition, invalid, readApp } from "./definition";
import { isBlank, isObject, type Json } from "./json";
import { checked, translated } from "./to-spec";

/** The service has a place for these keys, and shows them again. */
const changeable: ReadonlySet<string> = new Set([
  ...["instances", "cpus", "mem", "gpus", "cmd", "args", "user", "env", "labels", "constraints"],
  ...["container", "networks", "portDefinitions", "requirePorts", "healthChecks"],
  "taskKillGracePeriodSeconds",
]);

/** The keys in which two definitions differ. */
export function changedKeys(before: Json, after: Json): string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) =>
      !isDeepStrictEqual(before[key], after[key]) && !(isBlank(before[key]) && isBlank(after[key])),
  );
}

/** Throws InvalidDefinition, and so does the function that it returns. */
export function foreignChange(app: App, next: AppDefinition): (stored: ServiceSpec) => ServiceSpec {
  const { name, scale, everywhere } = app.view.spec;
  const keys = changedKeys(app.posted.app, next.posted);
  const lost = keys.find((key) => !changeable.has(key));
  if (lost !== undefined)
    throw invalid(lost, `service '${name}' belongs to a program and cannot keep it: change that`);
  if (keys.includes("instances") && (scale ?? everywhere))
    throw invalid("instances", `service '${name}' sets their number itself: change its program`);
  const [from, to] = [readApp(app.posted.app), next].map((one) => {
    const { service } = translated(one, undefined);
    // The API shows the container's user as `user`, so that key changes it.
    return one.user ? { ...service, container: { user: one.user, ...service.container } } : service;
  });
  return (stored) => {
    const spec = withOwnLimit(patched(asWritten(stored), from, to) as ServiceSpec);
    refuseBroken(spec);
    return readStored(serviceFields, spec);
  };
}

/** A new `maxConsecutiveFailures` takes the place of the time that the program has left to Covey. */
function withOwnLimit(spec: ServiceSpec): ServiceSpec {
  const { health } = spec;
  if (!health || health.maxFailures === mostFailures) return spec;
  return { ...spec, health: { ...health, replaceAfterMs: undefined } };
}

/** Applies the difference between `from` and `to`. */
function patched(value: unknown, from: unknown, to: unknown): unknown {
  if (isDeepStrictEqual(from, to)) return value;
  const list = (items: unknown): unknown[] => (Array.isArray(items) ? items : []);
  if (Array.isArray(value) && (to === undefined || Array.isArray(to))) {
    const items = patchedList(value, list(from), list(to));
    return items.length > 0 ? items : to;
  }
  if (!isObject(value) || !isObject(to)) return to;
  const old = isObject(from) ? from : {};
  const at = (object: Json, key: string): unknown =>
    Object.hasOwn(object, key) ? object[key] : undefined;
  const entries = Object.keys({ ...value, ...to }).map(
    (key) => [key, patched(at(value, key), at(old, key), at(to, key))] as const,
  );
  return Object.fromEntries(entries.filter(([, item]) => item !== undefined));
}

/** Ports and mounts are matched by name and target. Those that the app did not show stay. */
function patchedList(value: unknown[], from: unknown[], to: unknown[]): unknown[] {
  const keyOf = (item: unknown): unknown =>
    isObject(item) ? (item["name"] ?? item["target"]) : undefined;
  if (value.some((item) => keyOf(item) === undefined)) return to;
  const find = (items: unknown[], item: unknown): unknown =>
    items.find((one) => keyOf(one) === keyOf(item));
  return [
    ...to.map((item) => {
      const stored = find(value, item);
      return stored === undefined ? item : patched(stored, find(from, item), item);
    }),
    ...value.filter((item) => find([...from, ...to], item) === undefined),
  ];
}

/** The rules for services take the form that users write, which differs in these fields. */
function refuseBroken({ provision = {}, readiness, ...others }: ServiceSpec): void {
  const { graceMs: _grace, maxFailures: _failures, passive: _passive, ...asked } = readiness ?? {};
  const { secrets = [], secretEnv, files, artifacts } = provision;
  const names = Object.fromEntries(secrets.map(({ name }) => [name, "hidden"]));
  checked({
    ...others,
    ...(readiness && { readiness: asked }),
    provision: { secrets: names, secretEnv, files, artifacts },
  });
}
