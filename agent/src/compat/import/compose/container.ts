/** The prop `container`, and the keys of Docker's that it lacks. */
import { type Fields, filled, size } from "../../../contract/text/typescript";
import { containerPatterns, stopSignals, ulimitNames } from "../../../model/task/container";
import type { Member } from "./member";
import { type Context, mebibytesOf } from "./context";
import type { OtherKey } from "./load/model";
import { noteOtherKeys } from "./other-keys";

type Rule = { readonly regex: RegExp; readonly rule: string };

/** @param hasData such a program may name its files after its host, as RabbitMQ does */
export function containerFields(context: Context, member: Member, hasData: boolean): Fields {
  const { service } = member;
  const { user, workingDir, hostname, shmSizeBytes: shm, limits } = service;
  const checked = (key: string, text: typeof user, rule: Rule): string | undefined =>
    text && valid(member, key, context.texts.plain(member, key, text), rule);
  return {
    entrypoint: entrypointOf(context, member),
    user: checked("user", user, containerPatterns.user),
    workdir: checked("working_dir", workingDir, containerPatterns.path),
    hostname: hostname
      ? checked("hostname", hostname, containerPatterns.hostName)
      : stableNameOf(member, hasData),
    network: service.networkMode === "none" ? "none" : undefined,
    readOnlyRoot: service.readOnly === true || undefined,
    init: service.init === false ? false : undefined,
    capAdd: filled(service.capAdd.map((one) => one.toUpperCase())),
    capDrop: filled(service.capDrop.map((one) => one.toUpperCase())),
    shm: shm ? size(mebibytesOf(shm)) : undefined,
    pidsLimit: (limits.pids ?? 0) > 1 ? limits.pids : undefined,
    ...processFields(member),
    ...loggingFields(context, member),
    sysctls: sysctlsOf(context, member),
    ...fromOtherKeys(member),
  };
}

/** In Compose, a container keeps its host name through restarts. */
function stableNameOf({ service, label }: Member, hasData: boolean): string | undefined {
  const isAlone = (service.deploy.replicas ?? 1) === 1;
  return hasData && isAlone && service.networkMode !== "host" ? label : undefined;
}

function valid({ notes }: Member, key: string, text: string, { regex, rule }: Rule) {
  if (regex.test(text)) return text;
  if (text !== "") notes.todo(key, `'${text}' is left out: it must be ${rule}`);
  return undefined;
}

function entrypointOf({ texts }: Context, member: Member): Fields[string] {
  const { entrypoint, command = [] } = member.service;
  // Without an entrypoint, the command's first word is the program.
  const words = entrypoint?.length === 0 ? command.slice(0, 1) : entrypoint;
  return words && filled(texts.words(member, "entrypoint", words));
}

function processFields(member: Member): Fields {
  const { service, notes } = member;
  const signal = service.stopSignal?.toUpperCase().replace(/^SIG/, "");
  const stopSignal = stopSignals.find((one) => one === signal);
  if (signal !== undefined && !stopSignal)
    notes.todo("stop_signal", `it must be one of ${stopSignals.join(", ")}`);
  const ulimits = [...service.ulimits].flatMap(([name, { soft, hard }]) => {
    if (ulimitNames.some((one) => one === name)) return { name, soft, hard };
    notes.todo("ulimits", `Covey has no limit ${name}`);
    return [];
  });
  const hosts = [...service.extraHosts].flatMap(([name, [address, ...others]]) => {
    if (others.length > 0) notes.add("extra_hosts", `${name} has only its first address`);
    if (address === "host-gateway" && member.mentions.has(name))
      notes.todo(
        "extra_hosts",
        `${name} is the node that runs the service: run what it calls there`,
      );
    const isValid = valid(member, "extra_hosts", name, containerPatterns.hostName) !== undefined;
    return isValid ? [[name, address] as const] : [];
  });
  if (service.privileged === true)
    notes.todo("privileged", "Covey has no such containers; use capAdd and devices");
  if (service.platform !== undefined)
    notes.add("platform", "each node runs the image for its own processor");
  return { stopSignal, ulimits: filled(ulimits), extraHosts: filled(Object.fromEntries(hosts)) };
}

function sysctlsOf({ texts }: Context, member: Member): Fields | undefined {
  const all = [...member.service.sysctls].flatMap(([name, text]) => {
    if (!valid(member, "sysctls", name, containerPatterns.sysctl)) return [];
    const value = texts.plain(member, `sysctls ${name}`, text);
    if (value !== "") return [[name, value] as const];
    member.notes.todo(`sysctls ${name}`, "it is left out, because it has no value");
    return [];
  });
  return filled(Object.fromEntries(all));
}

function loggingFields({ texts }: Context, member: Member): Fields {
  const { logging } = member.service;
  if (!logging) return {};
  const { driver = "local", options } = logging;
  if (!["local", "json-file", "none"].includes(driver))
    return { logDriver: { name: driver, options: filled(texts.fields(member, options)) } };
  member.notes.add("logging", "a node keeps 3 files of 10 MiB; container.logs changes that");
  return {};
}

function fromOtherKeys({ service, notes }: Member): Fields {
  const rest = new Set<OtherKey>(service.other);
  const take = (key: string, read: (text: string) => string | undefined): string[] | undefined => {
    const found = service.other.find((one) => one.key === key && !one.unset);
    const all = [found?.value]
      .flat()
      .map((one) => (typeof one === "string" ? read(one) : undefined));
    if (!found || all.includes(undefined)) return undefined;
    rest.delete(found);
    return filled(all.flatMap((one) => one ?? []));
  };
  const fields = {
    devices: take("devices", (text) => /^(\/dev\/[^:]+)(?::\1(?::rwm)?)?$/.exec(text)?.[1]),
    dnsSearch: take("dns_search", (text) => containerPatterns.hostName.regex.exec(text)?.[0]),
    runtime: take("runtime", (text) => containerPatterns.runtime.regex.exec(text)?.[0])?.[0],
  };
  if (fields.runtime !== undefined)
    notes.todo("runtime", "Docker must have it on every node that may run the service");
  noteOtherKeys(notes, [...rest], "todo");
  // Docker's init is a program for Linux, which would take the place of the WebAssembly module.
  return /wasm|\.spin\./.test(fields.runtime ?? "") ? { ...fields, init: false } : fields;
}
