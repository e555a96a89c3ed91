/** The parts that all containers of one Ceph share. */
import { join } from "node:path";
import { checked, File, given, Health, isLate, Size } from "../../kit";
import type { CommandHealthOptions, Service, ServiceProps } from "../../kit";
import { chosenImage, type ChosenImage, defaultImages } from "../default-images";
import type { CephClientProps } from "./props";

/** Covey writes these itself. */
const reserved = /^(mon_host|fsid|keyring|public_addr|crush_location|auth_\w+_required)$/;

type Settings = Readonly<Record<string, string>>;

/** A client whose monitor has died looks for another after 3 s, and not after 30. */
const ofClients: Settings = {
  mon_client_ping_interval: "1",
  mon_client_ping_timeout: "3",
  mon_client_hunt_interval: "1",
  log_to_file: "false",
};

export interface Login {
  readonly user: string;
  readonly key: string;
}

interface Access {
  readonly monitors: readonly string[];
  readonly fileSystem: string;
}

type Container = Required<Pick<ServiceProps, "image" | "env" | "secrets" | "files" | "container">> &
  Pick<ServiceProps, "formerImages" | "registryAuth">;

export function programFile(name: string, mode?: string): File {
  return File.program(join(__dirname, "program", name), mode === undefined ? {} : { mode });
}

/** A check that passes on what the container's main process has last found. */
export function said(name: string, options: CommandHealthOptions = {}): Health {
  return Health.command(["sh", "/program/said.sh", name], {
    intervalMs: 4000,
    timeoutMs: 10_000,
    ...options,
  });
}

export const scratch = { "/run/ceph": Size.mebibytes(16), "/tmp": Size.mebibytes(16) };

export class Installation {
  readonly title: string;
  #image: ChosenImage;

  constructor(
    readonly name: string,
    readonly props: CephClientProps,
    readonly access: Access,
  ) {
    this.title = `Ceph '${name}'`;
    this.#image = chosenImage(props.image, defaultImages.ceph);
    checkSettings(this.title, props.settings);
  }

  /** Gives later containers the image that this service runs, also those that a later deploy adds. */
  follow(founder: Service): void {
    this.#image = { image: this.props.image ?? founder.runningImage };
  }

  /** `files`: the program's, of which the first is started. `settings`: defaults of this daemon. */
  container(login: Login, files: readonly string[], settings: Settings = {}): Container {
    const { props, access } = this;
    const all = [...files, "common.py", "keys.py", "said.sh"];
    return {
      ...this.#image,
      ...given(props, "registryAuth"),
      files: Object.fromEntries(all.map((one) => [`/program/${one}`, programFile(one)])),
      secrets: { "ceph-key": login.key },
      env: {
        CEPH_CONF: "/run/ceph/ceph.conf",
        CEPH_ARGS: `--id ${login.user}`,
        CEPH_USER: login.user,
        CEPH_MONITORS: access.monitors.join(" "),
        CEPH_FILE_SYSTEM: access.fileSystem,
        CEPH_SETTINGS: JSON.stringify({ ...ofClients, ...settings, ...props.settings }),
        // Ceph tells its clients apart by their process ids, which are alike in all containers.
        CEPH_USE_RANDOM_NONCE: "1",
        PYTHONDONTWRITEBYTECODE: "1",
      },
      container: {
        entrypoint: ["python3", `/program/${all[0] ?? ""}`],
        tmpfs: scratch,
        ...given(props, "readOnlyRoot"),
      },
    };
  }
}

function checkSettings(title: string, settings: Settings = {}): void {
  if (isLate(settings))
    throw new Error(`${title}: settings is known only later; write out its keys`);
  for (const [key, value] of Object.entries(settings)) {
    if (!/^[a-z][a-z0-9_]*$/.test(key))
      throw new Error(`${title}: settings has the key '${key}'; write it as in osd_max_backfills`);
    if (reserved.test(key))
      throw new Error(`${title}: settings has the key '${key}', which Covey sets; leave it out`);
    checked(
      value,
      () => !/[\n\r#;\\]/.test(value),
      () =>
        new Error(`${title}: the setting '${key}' must not hold a line break, '#', ';' or '\\'`),
    );
  }
}
