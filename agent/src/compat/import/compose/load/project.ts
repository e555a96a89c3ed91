import { checkReferences } from "./references";
import { Fields, present } from "./fields";
import { valueOf } from "./interpolate";
import type { Content, Place, Project, Resource, Service, Text } from "./model";
import { refusal } from "./refusal";
import { serviceOf } from "./service";
import type { Sources } from "./sources";
import { textOf, unsetIn } from "./text";
import { entriesOf, type Mapping, textIn, textsIn } from "./tree";
import { boolean, hostPath, type Read, string } from "./values";

const KNOWN = /^(name|version|services|volumes|networks|secrets|configs|x-.*)$/s;

/** Reads the model from the merged files. */
export function projectOf(
  whole: Mapping,
  profiles: readonly string[],
  sources: Sources,
): Omit<Project, "name" | "directory" | "files"> {
  const section = <T>(key: string, read: (name: string, fields: Fields) => T) =>
    new Map(
      [...entriesOf(whole.entries.get(key), key)].map(([name, node]) => [
        name,
        read(name, new Fields(node, `${key}.${name}`)),
      ]),
    );
  const services = new Map<string, Service>();
  const inactive = new Map<string, { profiles: string[]; at: Place }>();
  const unsetVariables = new Map<string, Place>();
  for (const [name, fields] of section("services", (_, fields) => fields)) {
    const own = new Fields(fields.node, `services.${name}`).list("profiles", string);
    if (own.length > 0 && !profiles.some((profile) => profile === "*" || own.includes(profile))) {
      inactive.set(name, { profiles: [...new Set(own)], at: fields.at });
      continue;
    }
    services.set(name, serviceOf(name, fields, sources));
    for (const text of textsIn(fields.node)) {
      for (const variable of unsetIn(text))
        if (!unsetVariables.has(variable)) unsetVariables.set(variable, text.at);
    }
  }
  if (services.size + inactive.size === 0)
    throw refusal(whole.at, 'there is no service: add one below the key "services"');
  const networks = section("networks", resourceOf);
  return checkReferences({
    services,
    inactive,
    volumes: section("volumes", resourceOf),
    networks,
    secrets: section("secrets", contentOf),
    configs: section("configs", contentOf),
    unsetVariables,
    other: new Fields(whole, "").other().filter(({ key }) => !KNOWN.test(key)),
  });
}

/** Older files write `external: { name: ... }`. */
function identityOf(fields: Fields): Pick<Resource, "external" | "dockerName"> {
  const dockerName = fields.get("name", string);
  if (fields.entries.get("external")?.kind !== "mapping")
    return present({ external: fields.get("external", boolean) ?? false, dockerName });
  return present({
    external: true,
    dockerName: fields.below("external").get("name", string) ?? dockerName,
  });
}

function resourceOf(name: string, fields: Fields): Resource {
  const resource = present({
    ...identityOf(fields),
    driver: fields.get("driver", string),
    driverOptions: fields.texts("driver_opts"),
  });
  return { ...resource, ...fields.definition(name) };
}

const variable: Read<Text> = (node, key) => {
  const name = string(node, key);
  return (
    valueOf(name, node.at, node.scope) ??
    textOf([{ text: "", variable: { name, state: "required" } }], node.at)
  );
};

function contentOf(name: string, fields: Fields): Content {
  const content = present({
    ...identityOf(fields),
    file: fields.get("file", hostPath),
    content: fields.get("content", textIn) ?? fields.get("environment", variable),
  });
  return { ...content, ...fields.definition(name) };
}
