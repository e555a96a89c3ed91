import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { inCache } from "../provider/src/connection/install/consul-places";
import { defaultNodeImage } from "../provider/src/connection/docker/machine-recipe";
import { version } from "../agent/src/contract/version";

/**
 * The places that scripts read and write. Everything that is not in git is below `.covey/` or in
 * the cache.
 */
export const repository = resolve(__dirname, "..");
export const coveyDir = join(repository, ".covey");
const cacheHome = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");
export const cacheDir = join(cacheHome, "covey");

export const dockerSocket = "/var/run/docker.sock";
export const demoImage = "covey-demo-web:1";
export { providerSource } from "../constructs/src/provider-files";
export const providerVersion = version;
/** The provider's default image for a node in a container. */
export const nodeImage = defaultNodeImage;
/** The default image for load balancers. */
export const haproxyImage = "covey-haproxy:2";

export const agentBundle = join(repository, "agent/dist/covey.js");
/** The command `covey` of the npm package. */
export const coveyCommand = join(repository, "covey.cjs");
export const providerBundle = join(repository, "provider/dist/terraform-provider-covey");
/**
 * The npm packages that the provider loads when it first needs them; they must stay beside the
 * provider.
 */
export const providerLibraries = join(repository, "provider/dist/lib");
export const terraformConfig = join(coveyDir, "terraform.rc");
export const environmentFile = join(coveyDir, "env");
export const cachedConsul = inCache(cacheHome);
export const cachedRegistry = join(cacheDir, "bin/docker-registry");
export const cachedFaketime = join(cacheDir, "lib/libfaketimeMT.so.1");
export const binDir = join(coveyDir, "bin");

/** TypeScript 7. The package `typescript` stays at 6, whose API the linter and our generators use. */
export const tsc = join(repository, "node_modules/@typescript/native/bin/tsc");
