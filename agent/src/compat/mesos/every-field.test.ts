/**
 * Each field of a TaskInfo changes the task or refuses it. Ignored fields are listed here with
 * Mesos' own reason.
 */
import { dockerTask } from "../../../test/benches/scheduler-bench";
import { toTaskSpec } from "./tasks/task-info";
import { protoFiles } from "./wire/proto-files";
import { parseShapes } from "./wire/parse-shapes";

const docker = { image: "web:1" };
const of = (more: object): object => ({ container: { type: "DOCKER", docker, ...more } });
const inDocker = (more: object): object => of({ docker: { ...docker, ...more } });
const image = { type: "DOCKER", docker: { name: "web:1" } };
const inImage = (more: object): object => ({
  container: { type: "MESOS", mesos: { image: { ...image, ...more } } },
});
const http = { port: 80 };

/** By message: for each field a TaskInfo that sets only this field and the required ones. */
const samples: Readonly<Record<string, Readonly<Record<string, object>>>> = {
  CommandInfo: {
    uris: { command: { shell: false, uris: [{ value: "http://a/b" }] } },
    environment: { command: { shell: false, environment: { variables: [{ name: "A" }] } } },
    value: { command: { shell: false, value: "date" } },
    user: { command: { shell: false, user: "ann" }, ...inImage({}) },
    shell: { command: { shell: true, value: "date" } },
    arguments: { command: { shell: false, arguments: ["x"] } },
  },
  ContainerInfo: {
    type: { container: { type: "MESOS" } },
    volumes: of({ volumes: [{ mode: "RW", host_path: "/a", container_path: "b" }] }),
    docker: inDocker({ image: "other:1" }),
    hostname: of({ hostname: "web" }),
    mesos: inImage({ docker: { name: "other:1" } }),
    network_infos: {
      container: { type: "MESOS", mesos: { image }, network_infos: [{ name: "cni" }] },
    },
    linux_info: of({ linux_info: { shm_size: 128 } }),
    rlimit_info: of({ rlimit_info: { rlimits: [{ type: "RLMT_CORE" }] } }),
    tty_info: of({ tty_info: { window_size: { rows: 25, columns: 80 } } }),
  },
  "ContainerInfo.DockerInfo": {
    image: inDocker({ image: "other:1" }),
    network: inDocker({ network: "BRIDGE" }),
    port_mappings: inDocker({ port_mappings: [{ host_port: 1, container_port: 1 }] }),
    privileged: inDocker({ privileged: true }),
    parameters: inDocker({ parameters: [{ key: "user", value: "ann" }] }),
    force_pull_image: inDocker({ force_pull_image: true }),
    volume_driver: inDocker({ volume_driver: "rexray" }),
  },
  Image: {
    type: inImage({ type: "APPC", docker: undefined }),
    appc: inImage({ type: "APPC", appc: { name: "a" }, docker: undefined }),
    docker: inImage({ docker: { name: "other:1" } }),
    cached: inImage({ cached: false }),
  },
  "Image.Docker": {
    name: inImage({ docker: { name: "other:1" } }),
    config: inImage({ docker: { name: "web:1", config: { type: "REFERENCE" } } }),
  },
  "HealthCheck.HTTPCheckInfo": {
    port: { health_check: { http } },
    path: { health_check: { http: { ...http, path: "/up" } } },
    scheme: { health_check: { http: { ...http, scheme: "https" } } },
    protocol: { health_check: { http: { ...http, protocol: "IPv6" } } },
  },
};

/** Mesos' own executors do not look at them (mesos.proto, HTTPCheckInfo). */
const passedOver: ReadonlySet<string> = new Set(["HealthCheck.HTTPCheckInfo.statuses"]);

function madeOf(more: object): string {
  const info = dockerTask("a", "n1", more);
  try {
    return JSON.stringify(toTaskSpec(info, { framework: "f", node: "n1", role: "*" }));
  } catch (error) {
    return String(error);
  }
}

describe.each(Object.keys(samples))("each field of %s", (message) => {
  const { fields } = parseShapes(Object.values(protoFiles))(`mesos.v1.${message}`);
  const names = fields.map(({ name }) => name);

  it.each(names.filter((name) => !passedOver.has(`${message}.${name}`)))(
    "%s changes the task, or refuses it",
    (name) => {
      const sample = samples[message]?.[name];
      expect(sample).toBeDefined();
      const isOwnImage = JSON.stringify(sample).includes('"mesos"');
      expect(madeOf(sample ?? {})).not.toBe(madeOf(isOwnImage ? inImage({}) : {}));
    },
  );
});
