import { readEnvFile } from "./dotenv";
import type { Fields } from "./fields";
import { type Setting, valueOf, type Variables } from "./interpolate";
import type { Service, Text } from "./model";
import type { Sources } from "./sources";
import { textIn } from "./tree";
import { boolean, hostPath, oneOf } from "./values";

/** Reads `environment` or `build.args`, where a name alone takes the project's variable. */
export function passedVariables(owner: Fields, key: string): Map<string, Text | null> {
  return owner.map(key, (_, name, node) =>
    node.kind === "null"
      ? (valueOf(name, node.at, node.scope) ?? null)
      : textIn(node, `${key}.${name}`),
  );
}

export function environmentOf(
  service: Fields,
  sources: Sources,
): Pick<Service, "environment" | "missingEnvFiles"> {
  const own = passedVariables(service, "environment");
  const { scope } = service.node;
  const variables: Variables = {
    budget: scope.budget,
    lookUp: (name) => {
      const value = own.get(name);
      return scope.lookUp(name) ?? (value ? { value, file: value.at.file } : undefined);
    },
  };
  const { values, missing } = readFiles(service, "env_file", sources, variables);
  return { environment: new Map([...values, ...own]), missingEnvFiles: missing };
}

export function labelsOf(service: Fields, sources: Sources): Map<string, Text> {
  const { values, missing } = readFiles(service, "label_file", sources, service.node.scope);
  for (const { text, at } of missing)
    service.note({ key: "label_file", value: text, at, why: "the file does not exist" });
  return new Map([...values, ...service.texts("labels")]);
}

function readFiles(
  service: Fields,
  key: string,
  sources: Sources,
  variables: Variables,
): { values: [string, Text][]; missing: Text[] } {
  const entries = service.list(
    key,
    (node, where) => ({ path: hostPath(node, where), required: true, raw: false }),
    (entry) => ({
      path: entry.need("path", hostPath),
      required: entry.get("required", boolean) ?? true,
      raw: entry.get("format", oneOf("raw")) === "raw",
    }),
  );
  const settings = new Map<string, Setting>();
  const missing: Text[] = [];
  for (const { path, required, raw } of new Map(
    entries.map((entry) => [entry.path.text, entry]),
  ).values()) {
    const source = path.text.startsWith("/") ? sources.find(path.text) : undefined;
    if (source) readEnvFile({ ...source, raw }, settings, variables);
    else if (required) missing.push(path);
  }
  return { values: [...settings].map(([name, { value }]) => [name, value]), missing };
}
