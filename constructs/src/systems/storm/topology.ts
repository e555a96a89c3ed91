import { atLeast, checked, Health, isLate, Size } from "../../kit";
import type { ServiceProps } from "../../kit";
import { problemCheck } from "./daemons";
import type { Installation } from "./installation";
import type { TopologyProps } from "./props";
import { checkedConf, jsonOf } from "./settings";

const downloadedJar = "/topology.jar";

/**
 * The service that submits a topology, and is ready when that runs with all its workers.
 * @throws Error if the props cannot work
 */
export function topologyService(
  storm: Installation,
  name: string,
  props: TopologyProps,
): ServiceProps {
  const where = `${storm.title}, topology '${name}'`;
  const { jar, mainClass, args, workers, conf, revision = "", ...service } = props;
  const own = storm.container("topology.py", ["gate.py", "problem.py"]);
  const { env = {}, secrets = {}, files = {}, artifacts = [] } = service;
  const late = Object.entries({ env, secrets, files, artifacts }).find(([, one]) => isLate(one));
  if (late)
    throw new Error(
      `${where}: ${late[0]} as a whole is known only later; write out its entries, of which the values may be late`,
    );
  const paths = [
    ...Object.keys(files),
    ...Object.keys(secrets).map((secret) => `/run/secrets/${secret}`),
    ...artifacts.map(({ path }) => path),
  ];
  const settings = {
    ...checkedConf(where, conf),
    ...(workers !== undefined && { "topology.workers": atLeast(where, "workers", workers, 1) }),
  };
  return {
    network: "bridge",
    ...own,
    memory: Size.mebibytes(384),
    constraints: storm.props.constraints ?? [],
    ...service,
    ...(args && { command: args }),
    ...(typeof jar === "object" && { artifacts: [...artifacts, { ...jar, path: downloadedJar }] }),
    env: {
      ...env,
      ...own.env,
      TOPOLOGY_NAME: name,
      TOPOLOGY_JAR: typeof jar === "object" ? downloadedJar : checkedJar(where, jar),
      TOPOLOGY_MAIN_CLASS: checkedClass(where, mainClass),
      TOPOLOGY_SETTINGS: jsonOf(settings),
      TOPOLOGY_INPUTS: jsonOf({ env: Object.keys(env).sort(), paths: paths.sort(), revision }),
    },
    files: { ...files, ...own.files },
    port: 8080,
    readiness: Health.http("/", { timeoutMs: 5000 }),
    problems: { topology: problemCheck("problem.py") },
  };
}

function checkedJar(where: string, jar = ""): string {
  return checked(
    jar,
    () => /^\/[^:]+$/.test(jar),
    () =>
      new Error(
        `${where}: jar is '${jar}', must be an absolute path in the container; for a download, write jar: { url, sha256 }`,
      ),
  );
}

function checkedClass(where: string, mainClass = ""): string {
  return checked(
    mainClass,
    () => /^[\p{L}_$][\p{L}\p{N}_$.]*$/u.test(mainClass),
    () =>
      new Error(
        `${where}: mainClass is '${mainClass}', must be the name of a class, such as 'org.example.Clicks'`,
      ),
  );
}
