/** Marathon's partial update: each key that is sent replaces that key of the app. */
import { isDeepStrictEqual } from "node:util";
import type { PostedApp } from "./app-schema";
import { isBlank, isObject, type Json, without, withoutNulls } from "./json";

/** A new value for one of these keys outdates the other. */
const twins = [
  ["cmd", "args"],
  ["uris", "fetch"],
  ["ports", "portDefinitions"],
] as const;

export function merged(app: PostedApp, update: Json): Json {
  const before: Json = app;
  const sent = withoutNulls(update) as Json;
  const changed = without(sent, (key) => isDeepStrictEqual(sent[key], before[key]));
  // Clients send an empty value for a form that they do not use.
  const isNew = (key: string): boolean =>
    Object.hasOwn(changed, key) && !(isBlank(changed[key]) && isBlank(before[key]));
  const outdated = new Set<string>(
    twins.flatMap(([one, other]) => [
      ...(isNew(one) ? [other] : []),
      ...(isNew(other) ? [one] : []),
    ]),
  );
  if (namesNetwork(changed["container"])) outdated.add("networks");
  return { ...without(before, (key) => outdated.has(key)), ...changed };
}

function namesNetwork(container: unknown): boolean {
  return isObject(container) && isObject(container["docker"]) && "network" in container["docker"];
}
