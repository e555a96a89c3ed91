/** The shop as plain data, which the edits change. */

export interface Names {
  readonly balancer: string;
  /** The service behind the load balancer. It has links to `orders` and `files`. */
  readonly web: string;
  /** The service with a link to `database`. */
  readonly orders: string;
  readonly database: string;
  /** The service that mounts `volume`. */
  readonly files: string;
  readonly volume: string;
  readonly job: string;
  readonly image: string;
  /** The nodes, by their hosts. */
  readonly h1: string;
  readonly h2: string;
  readonly h3: string;
}

export const hosts = ["h1", "h2", "h3"] as const;
export type HostName = (typeof hosts)[number];

/** How the program is written. It has no meaning for the cluster. */
interface Layout {
  /** The ids of the user's constructs around the cluster, from the outside in. */
  readonly scopes: readonly string[];
  readonly clusterId: string;
  /** The seed for the order of statements and keys. */
  readonly order: number;
}

export interface Shop {
  readonly layout: Layout;
  readonly names: Names;
  readonly renamedFrom: { readonly volume?: string; readonly database?: string };
  /** The content of a file in the image. */
  readonly code: string;
  /** Customers do not use `admin`, the load balancer's second listener. */
  readonly ports: Readonly<Record<"web" | "orders" | "admin", number>>;
  readonly memoryMib: Readonly<Record<"web" | "orders" | "database" | HostName, number>>;
  readonly volumeMib: number;
  /** Whether `web` has `scale` in place of `instances`. */
  readonly scales: boolean;
}

export const firstShop: Shop = {
  layout: { scopes: [], clusterId: "cluster", order: 0 },
  names: {
    balancer: "front",
    web: "web",
    orders: "orders",
    database: "db",
    files: "files",
    volume: "uploads",
    job: "report",
    image: "storefront",
    h1: "h1",
    h2: "h2",
    h3: "h3",
  },
  renamedFrom: {},
  code: "first",
  ports: { web: 8000, orders: 8100, admin: 9000 },
  memoryMib: { web: 64, orders: 64, database: 320, h1: 768, h2: 704, h3: 320 },
  volumeMib: 64,
  scales: false,
};
