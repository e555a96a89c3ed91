// Makes one tree of several compose files: interpolation, `extends`, `include` and merging.
import { dirname, join, resolve } from "node:path";
import { interpolate } from "./interpolate";
import { longResource, longService } from "./long-syntax";
import { mergeMappings, settled } from "./merge";
import type { Place } from "./model";
import { quoted, refusal } from "./refusal";
import type { Sources } from "./sources";
import {
  entriesOf,
  isScalar,
  itemsOf,
  mapChildren,
  type Mapping,
  mappingAt,
  type Node,
  type Scope,
  sizeOf,
  textIn,
} from "./tree";
import { fromVersion1 } from "./version-1";
import { parseYaml } from "./yaml-tree";

const SECTIONS = ["services", "volumes", "networks", "secrets", "configs"];
const MAX_CHAIN = 100;

/** A file and the place that names it. */
interface Named {
  readonly path: string;
  readonly at?: Place;
}

/** The services among which `extends` looks. */
interface Siblings {
  readonly path: string;
  readonly services: ReadonlyMap<string, Node>;
}

export class Assembler {
  private readonly bases = new Map<Scope["lookUp"], Map<string, Siblings>>();

  constructor(private readonly sources: Sources) {}

  assemble(files: readonly Named[], scope: Scope, including: readonly string[] = []): Mapping {
    let whole: Mapping | undefined;
    for (const file of files) {
      for (const document of this.documents(file, scope)) {
        const complete = this.withIncludes(this.withBases(document, file.path), [
          ...including,
          file.path,
        ]);
        whole = settled(whole ? mergeMappings(whole, complete, []) : complete);
      }
    }
    return (
      whole ??
      mappingAt({ at: { file: this.sources.nameOf(files[0]?.path ?? ""), line: 1 }, scope }, [])
    );
  }

  private documents({ path, at }: Named, scope: Scope): Mapping[] {
    const { file, text } = this.sources.get(path, at);
    return parseYaml(file, text, scope)
      .filter((document) => document.kind !== "null")
      .map((document) => {
        const whole = interpolated(document);
        if (whole.kind === "mapping") return inLongSyntax(fromVersion1(whole));
        throw refusal(
          whole.at,
          'this is not a compose file, which is a mapping with the key "services"',
        );
      });
  }

  private withBases(document: Mapping, path: string): Mapping {
    const section = document.entries.get("services");
    if (section?.kind !== "mapping") return document;
    const siblings = { path, services: section.entries };
    const services = [...section.entries].map(
      ([name, node]) => [name, this.extended(name, node, siblings, [])] as const,
    );
    return mappingAt(document, [...document.entries, ["services", mappingAt(section, services)]]);
  }

  private extended(
    name: string,
    service: Node,
    siblings: Siblings,
    chain: readonly string[],
  ): Node {
    if (service.kind !== "mapping") return service;
    const reference = service.entries.get("extends");
    if (reference === undefined || reference.kind === "null") return service;
    const link = `${quoted(name)} in ${this.sources.nameOf(siblings.path)}`;
    checkChain("extends", chain, link, reference.at);
    const { baseName, file } = baseOf(reference);
    const others = file ? this.servicesIn(file) : siblings;
    const found = others.services.get(baseName);
    if (found === undefined) {
      throw refusal(
        reference.at,
        `extends names the service ${quoted(baseName)}, which ${this.sources.nameOf(others.path)} does not have: correct the name`,
      );
    }
    const base = this.extended(baseName, found, others, [...chain, link]);
    service.scope.budget.spend(sizeOf(base), reference.at);
    const own = mappingAt(
      service,
      [...service.entries].filter(([key]) => key !== "extends"),
    );
    const inherited = settled(mappingAt(base, entriesOf(base, baseName)));
    return mappingAt(service, mergeMappings(inherited, own, ["services", name]).entries);
  }

  private servicesIn(file: Node): Siblings {
    const path = pathIn(file, "extends.file");
    const known = this.bases.get(file.scope.lookUp) ?? new Map<string, Siblings>();
    this.bases.set(file.scope.lookUp, known);
    let siblings = known.get(path);
    if (siblings === undefined) {
      const documents = this.documents(
        { path, at: file.at },
        { ...file.scope, directory: dirname(path) },
      );
      const services = documents.flatMap((document) => [
        ...entriesOf(document.entries.get("services"), "services"),
      ]);
      siblings = { path, services: new Map(services) };
      known.set(path, siblings);
    }
    return siblings;
  }

  /** The including file may change what it includes, as an override does. */
  private withIncludes(document: Mapping, including: readonly string[]): Mapping {
    const own = mappingAt(
      document,
      [...document.entries].filter(([key]) => key !== "include"),
    );
    const included = itemsOf(document.entries.get("include"), "include").map((entry) =>
      this.included(entry, including),
    );
    return [...included, own].reduce((whole, next) => mergeMappings(whole, next, []));
  }

  private included(entry: Node, including: readonly string[]): Mapping {
    const keys = isScalar(entry)
      ? new Map([["path", entry]])
      : entriesOf(entry, "an entry of include");
    const named = (key: string) =>
      itemsOf(keys.get(key), `include.${key}`).map((node) => ({
        path: pathIn(node, `include.${key}`),
        at: node.at,
      }));
    const files = named("path");
    if (files[0] === undefined) throw refusal(entry.at, "an entry of include has no path: add one");
    const chain = including.map((path) => this.sources.nameOf(path));
    for (const { path, at } of files) checkChain("include", chain, this.sources.nameOf(path), at);
    const directory = named("project_directory")[0]?.path ?? dirname(files[0].path);
    const envFiles = keys.has("env_file")
      ? named("env_file").map(({ path, at }) => this.sources.get(path, at))
      : [this.sources.find(join(directory, ".env"))];
    const whole = this.assemble(
      files,
      { ...this.sources.withEnvFiles(entry.scope, envFiles), directory },
      including,
    );
    return mappingAt(
      whole,
      [...whole.entries].filter(([key]) => key !== "name"),
    );
  }
}

function interpolated(node: Node): Node {
  if (node.kind !== "string") return mapChildren(node, interpolated);
  const { text, at } = node.value;
  return text.includes("$") ? { ...node, value: interpolate(text, at, node.scope) } : node;
}

function inLongSyntax(document: Mapping): Mapping {
  return mappingAt(
    document,
    [...document.entries].map(([key, section]) => {
      if (!SECTIONS.includes(key)) return [key, section];
      const long = key === "services" ? longService : longResource;
      return [
        key,
        mappingAt(
          section,
          [...entriesOf(section, key)].map(([name, node]) => [name, long(node, `${key}.${name}`)]),
        ),
      ];
    }),
  );
}

function baseOf(reference: Node): { baseName: string; file: Node | undefined } {
  if (isScalar(reference)) return { baseName: reference.value.text, file: undefined };
  const keys = entriesOf(reference, "extends");
  const service = keys.get("service");
  if (service === undefined) throw refusal(reference.at, 'extends has no key "service": add it');
  return { baseName: textIn(service, "extends.service").text, file: keys.get("file") };
}

function pathIn(node: Node, key: string): string {
  const { text } = textIn(node, key);
  if (/^([a-z]+:\/\/|git@)/.test(text)) {
    throw refusal(
      node.at,
      `${key} is a URL, and the import reads only local files: download the file, and give its path`,
    );
  }
  return resolve(node.scope.directory, text);
}

function checkChain(key: string, chain: readonly string[], next: string, at: Place): void {
  if (chain.includes(next)) {
    throw refusal(
      at,
      `${key} goes in a circle (${[...chain.slice(chain.indexOf(next)), next].join(" -> ")}): remove one step`,
    );
  }
  if (chain.length >= MAX_CHAIN)
    throw refusal(at, `${key} is nested more than ${MAX_CHAIN} deep: nest fewer`);
}
