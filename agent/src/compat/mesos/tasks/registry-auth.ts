import type { Provision } from "../../../model/task/provision";
import type { Secret } from "../messages";
import { clip, TaskRefused } from "../refusal";

type RegistryAuth = NonNullable<Provision["registryAuth"]>;

const field = "container.mesos.image.docker.config";
/**
 * Names under which `docker login` stores credentials for images without a registry in their name.
 */
const dockerHub = ["index.docker.io", "docker.io", "registry-1.docker.io"];

/**
 * The credentials for the image's registry in a Docker configuration file; undefined: none. Throws
 * TaskRefused.
 */
export function registryAuthOf({ value }: Secret, image: string): RegistryAuth | undefined {
  if (value === undefined)
    throw new TaskRefused(
      `${field} must be a secret of type VALUE, because there is no store of secrets`,
    );
  const names = registryNames(image);
  const found = Object.entries(authsIn(value.data)).find(([key]) => names.includes(hostOf(key)));
  if (!found) return undefined;
  const { username, password } = credentialsIn(found[1]);
  if (username !== "" && password !== "")
    // Digests distinguish versions of a service, which are up to the framework here.
    return { username, password: { value: password, digest: "none" } };
  throw new TaskRefused(`${field}: '${clip(found[0])}' must have auth, or username and password`);
}

function authsIn(data: string): object {
  try {
    const config: unknown = JSON.parse(Buffer.from(data, "base64").toString("utf8"));
    if (config instanceof Object) {
      // Older files have the contents of `auths` at the top level.
      const auths = "auths" in config ? config.auths : config;
      if (auths instanceof Object) return auths;
    }
  } catch {
    // The parser's message could show a part of the secret.
  }
  throw new TaskRefused(`${field} must be a Docker configuration file: JSON with auths`);
}

function credentialsIn(entry: unknown): { readonly username: string; readonly password: string } {
  const { auth, username, password } = (entry ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof username === "string" && typeof password === "string") return { username, password };
  const said = typeof auth === "string" ? Buffer.from(auth, "base64").toString("utf8") : "";
  const colon = said.indexOf(":");
  return { username: said.slice(0, Math.max(colon, 0)), password: said.slice(colon + 1) };
}

/**
 * The first part of an image's name is a registry if it contains a dot or a port, or is localhost.
 */
function registryNames(image: string): readonly string[] {
  const [first = "", ...rest] = image.split("/");
  const named = rest.length > 0 && (/[.:]/.test(first) || first === "localhost");
  return named && !dockerHub.includes(first) ? [first] : dockerHub;
}

function hostOf(key: string): string {
  return key.replace(/^https?:\/\//, "").replace(/\/.*$/, "");
}
