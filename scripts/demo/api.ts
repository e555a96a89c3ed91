import { httpsExchange } from "../../agent/src/client/index";
import {
  ApiClient,
  type Exchange,
  type StatusView,
  type TaskView,
} from "../../agent/src/contract/index";
import type { Deployed } from "./example";

/** Asks the example's agents, on connections that stay open. */
export class ClusterApi {
  private readonly exchange: Exchange;

  constructor(private readonly deployed: Deployed) {
    this.exchange = httpsExchange(deployed.ca);
  }

  /** One agent's view of the cluster. @param api the agent's `https://ADDRESS:PORT` */
  status(api: string): Promise<StatusView> {
    return this.client([api]).status();
  }

  anyStatus(): Promise<StatusView> {
    return this.client(this.deployed.api).status();
  }

  tasks(): Promise<readonly TaskView[]> {
    return this.client(this.deployed.api).tasks();
  }

  close(): void {
    this.exchange.close();
  }

  private client(endpoints: readonly string[]): ApiClient {
    const { exchange, deployed } = this;
    return new ApiClient({ endpoints, token: deployed.token, exchange, timeoutMs: 2000 });
  }
}
