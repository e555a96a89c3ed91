/** JAAS files, from which ZooKeeper's servers and Java clients read their passwords for SASL. */
import { Fn } from "../../engine";
import { checked, isLate } from "../../late";

export const clientUser = "client";
/** The members log in to each other as this user. Only it may change the list of voters. */
export const memberUser = "member";

export interface Passwords {
  readonly client: string;
  readonly member: string;
}

/** @throws Error if a JAAS file cannot hold the password; the message does not show it */
export function checkedPassword(title: string, password: string): string {
  return checked(
    password,
    (known) => known !== "" && !/\p{Cc}|\$\{/u.test(known),
    () =>
      new Error(
        `${title}: password is empty, or has a control character or '\${', which Java's login files cannot hold; choose another, or leave it out to have one generated`,
      ),
  );
}

export function clientLogin(username: string, password: string): string {
  return section("Client", { username, password });
}

/** Its `Client` section serves `zkCli.sh` in a member's container. */
export function serverLogin({ client, member }: Passwords): string {
  return [
    section("Server", { [`user_${clientUser}`]: client, [`user_${memberUser}`]: member }),
    section("QuorumServer", { [`user_${memberUser}`]: member }),
    section("QuorumLearner", { username: memberUser, password: member }),
    clientLogin(memberUser, member),
  ].join("");
}

function section(name: string, options: Readonly<Record<string, string>>): string {
  const lines = Object.entries(options).map(([key, value]) => `\n    ${key}="${escaped(value)}"`);
  return `${name} {\n  org.apache.zookeeper.server.auth.DigestLoginModule required${lines.join("")};\n};\n`;
}

function escaped(text: string): string {
  if (!isLate(text)) return text.replace(/["\\]/g, "\\$&");
  // Terraform takes a text between slashes for a regular expression.
  return Fn.replace(text, String.raw`/[\\x22\\x5c]/`, String.raw`\\$0`);
}
