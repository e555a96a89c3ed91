/** The shop as plain data, which the edits and the corrections change. */

export type Stage = "production" | "staging";

/** The content of the built image. */
export interface Release {
  readonly code: string;
  readonly schema: number;
  readonly migrationSeconds: number;
  readonly flaw?: "bad statement" | "needs memory" | `${"web" | "worker"} ${"crashes" | "hangs"}`;
}

/** A colleague's stack on the same cluster. */
export interface Staging {
  readonly release: Release;
  /** It follows the names of the service and the job. "": they are those of production. */
  readonly suffix: string;
  /** undefined: the folder names the image, as it does in production. */
  readonly imageName?: string;
}

export interface Shop {
  /** The lab's host for each node's number. */
  readonly servers: Readonly<Record<number, string>>;
  readonly release: Release;
  /** A variable of the services and the job. */
  readonly setting: string;
  /** Of `web`. */
  readonly instances: number;
  /** The load balancer's second listener, which customers do not use. */
  readonly adminPort: number;
  /** Whether the load balancer has `everywhere` in place of `instances`. */
  readonly isEverywhere: boolean;
  /** The settings that only the migration's job has. */
  readonly job: { readonly memoryMib: number; readonly table: string };
  readonly staging?: Staging | undefined;
}

/** The file `settings.json`, which the program reads. */
export interface Settings {
  readonly stage: Stage;
  readonly shop: Shop;
  readonly addresses: Readonly<Record<string, string>>;
  /** The address from which the test asks each instance at its host port. */
  readonly witness: string;
  /** `client` is an image of the machine that builds, and the others are in the lab's registry. */
  readonly images: Readonly<Record<"client" | "postgres" | "haproxy", string>>;
}

export const shopPort = 8080;
export const stagingSetting = "trial";

/** Three of them are in use, and one is the next server that the team rents. */
export const hosts = ["h1", "h2", "h3", "h4"];

export const firstShop: Shop = {
  servers: { 1: "h1", 2: "h2", 3: "h3" },
  release: { code: "first", schema: 1, migrationSeconds: 3 },
  setting: "plain",
  instances: 2,
  adminPort: 9000,
  isEverywhere: false,
  job: { memoryMib: 64, table: "orders" },
};
