import type { Ground } from "../ground";

export interface ZooKeeperProps {
  readonly image?: string;
}

export class ZooKeeper {
  constructor(_cluster: Ground, _name: string, _props: ZooKeeperProps) {}
}
