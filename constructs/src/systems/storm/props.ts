import type { FirstNameProps, Image, MemberProps, Range, ServiceProps, Size } from "../../kit";
import type { ZooKeeper } from "../zookeeper/zookeeper";
import type { StormSettings } from "./settings";

export interface StormProps extends Omit<MemberProps, "members">, FirstNameProps {
  /** Nimbuses elect their leader there, and keep the state of all topologies. */
  readonly zookeeper: ZooKeeper;
  /** 1 to 5. Each has the code of all topologies, so two survive the loss of one. @default 2 */
  readonly nimbuses?: number;
  /**
   * A number, or one on every node that meets the constraints. With `{ min, max }` it autoscales with
   * the slots that the topologies want.
   * @default 2
   */
  readonly supervisors?: number | "everywhere" | Range;
  /** Storm 2.8 in the official image's layout. @default "storm:2.8.9" */
  readonly image?: string | Image;
  /** The processors of each supervisor, with its workers. @default 1 */
  readonly cpus?: number;
  /**
   * The memory of each supervisor. It takes 384 MiB itself, and has a slot for each `workerMemory`
   * that fits into the rest.
   * @default 2 GiB
   */
  readonly memory?: Size;
  /** The memory of each worker, at least 384 MiB. @default 768 MiB */
  readonly workerMemory?: Size;
  /** The memory of each nimbus, at least 512 MiB. Half of it is Java's heap. @default 1 GiB */
  readonly nimbusMemory?: Size;
  /** Where nimbuses may run. @default `constraints` */
  readonly nimbusConstraints?: ServiceProps["constraints"];
  /** The size of each nimbus' volume, which holds the topologies' jars. @default 5 GiB */
  readonly size?: Size;
  /** Makes the image's files read-only. Supervisors then keep jars in memory. @default false */
  readonly readOnlyRoot?: boolean;
  /** The nimbuses' port. @default 6627 */
  readonly port?: number;
  /** Runs Storm's UI behind a login. @default false */
  readonly ui?: boolean;
  /** The password of the UI's user `storm`. @default generated */
  readonly webPassword?: string;
  /** Settings of storm.yaml. They are not kept secret. @default none */
  readonly conf?: StormSettings;
}

/** A topology. The props that every service has describe the container in which its main class runs. */
export interface TopologyProps extends Pick<
  ServiceProps,
  "artifacts" | "volumes" | "env" | "secrets" | "files" | "constraints" | "registryAuth" | "pull"
> {
  /** The jar's path in the container, or the address and digest of a jar that the node downloads. */
  readonly jar: string | { readonly url: string; readonly sha256: string };
  /** The class whose `main` calls `StormSubmitter`. The name that it passes does not matter. */
  readonly mainClass: string;
  /** The arguments of `main`. @default none */
  readonly args?: readonly string[];
  /** How many workers run the topology. @default what the main class sets, or 1 */
  readonly workers?: number;
  /** The topology's settings, over those of the main class. They are not kept secret. @default none */
  readonly conf?: StormSettings;
  /** An image that is built from Storm's, and has the jar. @default Storm's */
  readonly image?: string | Image;
  /** The memory of the container in which the main class runs. @default 384 MiB */
  readonly memory?: Size;
  /** Any text. When it changes, the topology is replaced. @default none */
  readonly revision?: string;
}
