/** The program must use the lab's account, its registry, its backup repository, and its authority in place of Let's Encrypt. */
import { readFileSync } from "node:fs";
import type { AwsFence, AwsProps, Repository } from "@covey/constructs";

export interface LabFacts {
  readonly login: Pick<AwsProps, "sshKeys" | "login">;
  readonly key: Omit<AwsFence, "after">;
  readonly images: Readonly<Record<"haproxy" | "mariadb" | "wordpress", string>>;
  readonly repository: Repository;
  readonly https: { readonly directory: string; readonly directoryCa: string };
}

const facts = JSON.parse(readFileSync("lab.json", "utf8")) as LabFacts;
export const { login, key, images, repository, https } = facts;
