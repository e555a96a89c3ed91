import type { Catalog } from "../../../ports/catalog";
import { type ConsulAccess, type ConsulCall, explainAnswer, parseAnswer } from "../http";
import { uuidFrom } from "../process/process-config";
import { layoutOf } from "../store/layout";

const deadlineMs = 5000;
const doneBefore = { PUT: /already (exists|in use)/i, DELETE: /cannot find|not exist|not found/i };

/** Tokens with which services use keys of their own in Consul. */
export class ServiceKeys {
  constructor(
    private readonly call: ConsulCall,
    private readonly access: ConsulAccess & { readonly cluster: string },
  ) {}

  /**
   * Several nodes may create the token at once. An existing one stays, also when the agents' own
   * token has changed, because running tasks hold it.
   */
  async grant(service: string): ReturnType<Catalog["grantKeys"]> {
    const { address: url, token: own } = this.access;
    const prefix = this.prefixOf(service);
    if (own === undefined) return { token: "", prefix, url };
    const [accessor, token] = [uuidFrom(prefix), uuidFrom(`covey service keys:${own}:${prefix}`)];
    const policy = { Name: `covey-${accessor}` };
    const Description = `Covey: ${prefix}`;
    const Rules = `key_prefix "${prefix}" { policy = "write" }\nsession_prefix "" { policy = "write" }\n`;
    await this.ask("PUT", "policy", { ...policy, Description, Rules });
    const isNew = await this.ask("PUT", "token", {
      AccessorID: accessor,
      SecretID: token,
      Description,
      Policies: [policy],
    });
    return { token: isNew ? token : await this.secretOf(accessor), prefix, url };
  }

  async revoke(service: string): Promise<void> {
    if (this.access.token !== undefined)
      await this.ask("DELETE", `token/${uuidFrom(this.prefixOf(service))}`);
  }

  private prefixOf(service: string): string {
    return `${layoutOf(this.access.cluster).services}${service}/`;
  }

  private async secretOf(accessor: string): Promise<string> {
    const answer = await this.call({
      method: "GET",
      path: `/v1/acl/token/${accessor}`,
      deadlineMs,
    });
    if (answer.status === 200) return (parseAnswer(answer) as { SecretID: string }).SecretID;
    throw new Error(
      `the service's token cannot be read: ${explainAnswer(answer, this.access.address)}`,
    );
  }

  /** Returns false if the change was made before. */
  private async ask(method: "PUT" | "DELETE", path: string, body?: object): Promise<boolean> {
    const answer = await this.call({ method, path: `/v1/acl/${path}`, body, deadlineMs });
    if (answer.status !== 200 && !doneBefore[method].test(answer.text))
      throw new Error(
        `the service's token cannot be changed: ${explainAnswer(answer, this.access.address)}`,
      );
    return answer.status === 200;
  }
}
