import type { Ground } from "../ground";

export interface RabbitMQProps {
  readonly image?: string;
}

export class RabbitMQ {
  constructor(_cluster: Ground, _name: string, _props: RabbitMQProps) {}
}
