/** The program must use the lab's machines, its backup repository, and its authority in place of Let's Encrypt. */
import { readFileSync } from "node:fs";
import { Host, type Repository } from "@covey/constructs";

export interface LabFacts {
  readonly addresses: readonly string[];
  readonly domains: { readonly redmine: string; readonly gitea: string };
  readonly repository: Repository;
  readonly https: { readonly directory: string; readonly directoryCa: string };
}

const facts = JSON.parse(readFileSync("lab.json", "utf8")) as LabFacts;
export const { domains, https, repository } = facts;
export const hosts = facts.addresses.map((address) => Host.ssh(`root@${address}`));
