import type { Ground } from "../ground";

export interface SparkProps {
  readonly image?: string;
}

export class Spark {
  constructor(_cluster: Ground, _name: string, _props: SparkProps) {}
}
