import type { Catalog } from "../../../ports/catalog";
import { type ConsulAccess, type ConsulCall, explainAnswer } from "../http";
import { uuidFrom } from "../process/process-config";

const deadlineMs = 5000;
const doneBefore = { PUT: /already (exists|in use)/i, DELETE: /cannot find|not exist|not found/i };

/** Tokens with which services use keys of their own in Consul. */
export class ServiceKeys {
  constructor(
    private readonly call: ConsulCall,
    private readonly access: ConsulAccess & { readonly cluster: string },
  ) {}

  /** The token follows from the agents' own, so several nodes may create it at once. */
  async grant(service: string): ReturnType<Catalog["grantKeys"]> {
    const { address: url, token: own } = this.access;
    const prefix = this.prefixOf(service);
    if (own === undefined) return { token: "", prefix, url };
    const [accessor, token] = [uuidFrom(prefix), uuidFrom(`covey service keys:${own}:${prefix}`)];
    const policy = { Name: `covey-${accessor}` };
    const Description = `Covey: ${prefix}`;
    const Rules = `key_prefix "${prefix}" { policy = "write" }\nsession_prefix "" { policy = "write" }\n`;
    await this.ask("PUT", "policy", { ...policy, Description, Rules });
    await this.ask("PUT", "token", {
      AccessorID: accessor,
      SecretID: token,
      Description,
      Policies: [policy],
    });
    return { token, prefix, url };
  }

  async revoke(service: string): Promise<void> {
    if (this.access.token !== undefined)
      await this.ask("DELETE", `token/${uuidFrom(this.prefixOf(service))}`);
  }

  /** Outside of `covey/`, which holds the cluster's own state. */
  private prefixOf(service: string): string {
    return `covey-services/${this.access.cluster}/${service}/`;
  }

  private async ask(method: "PUT" | "DELETE", path: string, body?: object): Promise<void> {
    const answer = await this.call({ method, path: `/v1/acl/${path}`, body, deadlineMs });
    if (answer.status !== 200 && !doneBefore[method].test(answer.text))
      throw new Error(
        `the service's token cannot be changed: ${explainAnswer(answer, this.access.address)}`,
      );
  }
}
