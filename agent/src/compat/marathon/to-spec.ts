/** The service that is stored for an app. */
import { serviceSchema, toServiceSpec } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { ServiceSpec } from "../../model/service";
import { type Artifact, readProvision, sandboxDirectory } from "../../model/task/provision";
import { type AppDefinition, invalid, InvalidDefinition } from "./definition";
import { pathText } from "./json";
import { toArtifacts } from "./to-artifacts";
import { toService } from "./to-service";

interface Terms {
  readonly commandImage: string | undefined;
  /** The time of the change. It differs for each new set of tasks, and so replaces them. */
  readonly version: string;
}

/** Throws InvalidDefinition with every key that Covey cannot honour. */
export function toSpec(app: AppDefinition, terms: Terms): ServiceSpec {
  const { service, variables } = translated(app, terms.commandImage);
  const own = { MARATHON_APP_VERSION: terms.version, MESOS_SANDBOX: sandboxDirectory };
  // A client takes a deployment that has ended for a success, so Covey must not roll it back.
  const spec = checked({
    ...service,
    env: { ...service.env, ...variables, ...own },
    rollback: false,
  });
  const files = filesOf(app, terms.version);
  const { cmd = "" } = app;
  const isCopied = files.length > 0 && cmd !== "";
  const artifacts = isCopied ? files.map(setAside) : files;
  const sandbox = app.container?.type === "MESOS" ? "home" : "open";
  return {
    ...spec,
    ...(isCopied && {
      command: [`cp -R ${asideDirectory}/*/. ${sandboxDirectory} || exit; ${cmd}`],
    }),
    provision: readProvision({ ...spec.provision, artifacts, sandbox }),
  };
}

const asideDirectory = "/mnt/mesos/fetched";

/** Artifacts are read-only, but many a `cmd` begins with `chmod +x`. So its shell copies them. */
function setAside({ beside: _beside, ...file }: Artifact, index: number): Artifact {
  const place = `${asideDirectory}/${String(index).padStart(2, "0")}`;
  return { ...file, path: place + file.path.slice(sandboxDirectory.length) };
}

/** Throws InvalidDefinition. */
export function translated(
  app: AppDefinition,
  commandImage: string | undefined,
): ReturnType<typeof toService> {
  const translation = toService(app, { commandImage });
  const refused = translation.findings.filter(({ kind }) => kind === "refused");
  if (refused.length === 0) return translation;
  throw new InvalidDefinition(refused.map(({ path, why }) => ({ path, errors: [why] })));
}

/** The app's keys for the service's fields that have another name. */
const appKeys = new Map([
  ["memMiB", "mem"],
  ["memLimitMiB", "resourceLimits.mem"],
  ["image", "container.docker.image"],
  ["health", "healthChecks"],
  ["readiness", "readinessChecks"],
  ["killGraceMs", "taskKillGracePeriodSeconds"],
  ["containerLabels", "labels"],
  ["command", "cmd"],
]);

/** Applies the rules for services. Throws InvalidDefinition. */
export function checked(input: object): ServiceSpec {
  // Marathon gives an app a port even if it listens on none, and checks nothing unless it is told to.
  const result = serviceSchema.safeParse({ ...input, awaitPort: false });
  // Apps have no secrets, and so no digests.
  if (result.success) return toServiceSpec(result.data, () => "");
  throw new InvalidDefinition(
    result.error.issues.map(({ path, message }) => ({
      path: appKeys.get(String(path[0])) ?? pathText(path),
      errors: [`the service's ${pathText(path)}: ${message}`],
    })),
  );
}

/** A node fetches each file once for all tasks of a version, or once for ever with `cache`. */
function filesOf({ id, fetch }: AppDefinition, version: string): readonly Artifact[] {
  try {
    return toArtifacts(fetch, `${id} ${version}`);
  } catch (error) {
    const why = errorMessage(error).replace(/^command\.uris:? /, "");
    throw invalid("fetch", why.replaceAll("output_file", "destPath"));
  }
}
