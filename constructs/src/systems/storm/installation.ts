import { join } from "node:path";
import { defaultPort, File, firstNameOf, given, Size } from "../../kit";
import type { Ground, Service, ServiceProps } from "../../kit";
import { chosenImage, type ChosenImage, defaultImages } from "../default-images";
import type { StormProps } from "./props";
import { checkedConf, defaultSettings, jsonOf } from "./settings";
import { slotsOf } from "./slots";
import type { Slots } from "./slots";

const programFolder = join(__dirname, "program");
/** It is in memory, and writable even with a read-only root. */
const confFolder = "/dev/shm/storm";

/** Every container has these files of `programFolder`, so that `topologies` works in it. */
const commonFiles = ["wire.py", "nimbus.py", "state.py", "report.py", "java.py", "cluster.xml"];

type Container = Pick<ServiceProps, "image" | "formerImages" | "registryAuth"> &
  Required<Pick<ServiceProps, "env" | "files" | "container">>;

/** The settings that all containers of one Storm have in common. */
export class Installation {
  /** In messages: `Storm 'storm'`. */
  readonly title: string;
  readonly port: number;
  readonly supervisorMemory: Size;
  readonly slots: Slots;
  readonly #settings: string;
  #image: ChosenImage;

  constructor(
    cluster: Pick<Ground, "scopeName">,
    readonly name: string,
    readonly props: StormProps,
  ) {
    this.title = `Storm '${name}'`;
    // Users without a type checker may leave it out.
    if (!(props as Partial<StormProps> | undefined)?.zookeeper)
      throw new Error(
        `${this.title}: zookeeper is missing, where Storm keeps its state; set it to the result of addZooKeeper`,
      );
    const { memory = Size.gibibytes(2), workerMemory = Size.mebibytes(768) } = props;
    this.port = props.port ?? defaultPort(cluster, name, 6627);
    this.#image = chosenImage(props.image, defaultImages.storm);
    this.supervisorMemory = memory;
    this.slots = slotsOf(this.title, memory, workerMemory);
    this.#settings = jsonOf({
      ...defaultSettings,
      "storm.zookeeper.root": `/storm/${firstNameOf(name, props)}`,
      "transactional.zookeeper.root": `/storm-transactional/${firstNameOf(name, props)}`,
      ...checkedConf(this.title, props.conf),
    });
  }

  /** Gives later containers the image that this service runs, also those that a later deploy adds. */
  follow(founder: Service): void {
    this.#image = { image: this.props.image ?? founder.runningImage };
  }

  /** The props of a container that starts with the first of these files of `programFolder`. */
  container(main: string, more: readonly string[] = [], tmp = Size.mebibytes(32)): Container {
    const { readOnlyRoot = false } = this.props;
    const program = [...commonFiles, main, ...more].map((file): [string, File] => [
      `/program/${file}`,
      File.program(join(programFolder, file)),
    ]);
    return {
      ...this.#image,
      ...given(this.props, "registryAuth"),
      env: {
        STORM_NAME: this.name,
        STORM_CONF_DIR: confFolder,
        STORM_SETTINGS: this.#settings,
        NIMBUS_PORT: `${this.port}`,
      },
      files: {
        ...Object.fromEntries(program),
        "/usr/local/bin/topologies": File.program(join(programFolder, "topologies.sh"), {
          mode: "755",
        }),
      },
      container: {
        entrypoint: run(main),
        user: "1000:1000",
        ...(readOnlyRoot && { readOnlyRoot, tmpfs: { "/tmp": tmp } }),
      },
    };
  }
}

export function run(file: string, ...args: string[]): string[] {
  return ["python3", `/program/${file}`, ...args];
}
