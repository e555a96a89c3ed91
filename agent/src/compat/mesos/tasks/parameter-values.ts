/** Reads the values of options of `docker run` as Docker's client does. Each throws TaskRefused. */
import { containerLimits } from "../../../model/task/limits";
import { clip, TaskRefused } from "../refusal";

export function refuseValue(key: string, value: string, rule: string): never {
  throw new TaskRefused(`docker.parameters: ${key} is '${clip(value)}', but ${rule}`);
}

/** Takes the words of Go's `strconv.ParseBool`. An option without a value is set. */
export function flag(key: string, value: string): boolean {
  if (/^(|1|t|true)$/i.test(value)) return true;
  return /^(0|f|false)$/i.test(value) ? false : refuseValue(key, value, "must be true or false");
}

/** Reads a size such as `64m`, `1.5GB` or `1048576`, and rounds it up. */
export function mebibytes(key: string, value: string): number {
  const [, number, unit = ""] = /^(\d+(?:\.\d+)?) ?([kmgt]?)i?b?$/i.exec(value) ?? [];
  if (number === undefined) refuseValue(key, value, "must be a size, such as 64m");
  const power = ["", "k", "m", "g", "t"].indexOf(unit.toLowerCase());
  return Math.ceil(Number(number) * 1024 ** (power - 2));
}

/** Splits at the first `=`. The second part is undefined if there is none. */
export function assignment(text: string): readonly [string, string | undefined] {
  const at = text.indexOf("=");
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

export function capability(value: string): string {
  return value.toUpperCase().replace(/^CAP_/, "");
}

/** Reads `NAME:ADDRESS` or `NAME=ADDRESS`. */
export function extraHost(value: string): { name: string; address: string } {
  const at = value.search(/[:=]/);
  const address = value.slice(at + 1).replace(/^\[(.*)\]$/, "$1");
  return { name: value.slice(0, Math.max(at, 0)), address };
}

/** Reads `nofile=1024:2048`, or one number for both limits. */
export function ulimit(value: string): Record<string, unknown> {
  const [name, numbers = ""] = value.split("=", 2);
  const [soft, hard = soft] = numbers.split(":", 2);
  return { name, soft: Number(soft), hard: Number(hard) };
}

/** Reads `PATH[:PATH][:rwm]`. */
export function device(value: string): string {
  const [path = "", ...rest] = value.split(":");
  if (rest.every((part) => part === path || part === "rwm")) return path;
  return refuseValue("device", value, "a device keeps its path and has the rights rwm");
}

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
}

/** The last three have no effect on Linux. */
const volumeModes = ["ro", "rw", "rprivate", "consistent", "cached", "delegated"];

/** Reads `SOURCE:TARGET[:MODES]`. */
export function volume(value: string): Mount {
  const [source = "", target, mode = "rw", ...rest] = value.split(":");
  const modes = mode.split(",");
  if (target === undefined || rest.length > 0 || !modes.every((one) => volumeModes.includes(one)))
    refuseValue("volume", value, "must be SOURCE:TARGET, SOURCE:TARGET:ro or SOURCE:TARGET:rw");
  return { source, target, readOnly: modes.includes("ro") };
}

const mountFields = new Map([
  ["type", "type"],
  ["source", "source"],
  ["src", "source"],
  ["target", "target"],
  ["destination", "target"],
  ["dst", "target"],
  ["readonly", "readonly"],
  ["ro", "readonly"],
]);

/** Reads `type=bind,source=/a,target=/b,readonly`. */
export function mount(value: string): Mount {
  const rule = "must have the type bind or volume, a source, a target, and at most readonly";
  const fields = new Map<string, string>();
  for (const [name, given = ""] of value.split(",").map(assignment))
    if (`${name}=${given}` !== "volume-driver=local")
      fields.set(mountFields.get(name) ?? refuseValue("mount", value, rule), given);
  const { type = "volume", source, target, readonly = "false" } = Object.fromEntries(fields);
  if (!source || !target || type !== (source.startsWith("/") ? "bind" : "volume"))
    refuseValue("mount", value, rule);
  return { source, target, readOnly: flag("mount", readonly) };
}

/** Docker mounts each tmpfs with these options. */
const tmpfsDefaults = ["", "rw", "noexec", "nosuid", "nodev", "mode=1777"];

/** Reads `PATH[:OPTIONS]`. Without a size, only the container's memory limits its content. */
export function tmpfs(value: string): { path: string; sizeMiB: number } {
  const [path = "", ...rest] = value.split(":");
  const options = rest.join(":").split(",");
  if (options.some((one) => !tmpfsDefaults.includes(one) && !one.startsWith("size=")))
    refuseValue("tmpfs", value, "its only option is size");
  const size = options.findLast((one) => one.startsWith("size="))?.slice("size=".length);
  const sizeMiB = size === undefined ? 0 : mebibytes("tmpfs", size);
  return { path, sizeMiB: sizeMiB === 0 ? containerLimits.memoryMiB : sizeMiB };
}
