/** JAAS files, from which ZooKeeper's servers and Java clients read their passwords for SASL. */
import { Fn } from "../../engine";
import { isLate } from "../../kit";

export const clientUser = "client";
/** The members log in to each other as this user. Only it may change the list of voters. */
export const memberUser = "member";

/** Both are escaped. */
export interface Passwords {
  readonly client: string;
  readonly member: string;
}

/**
 * A user's password as it stands between the quotes of a JAAS file. Generated ones need no escapes.
 * @throws Error if such a file cannot hold the password; the message does not show it
 */
export function escapedPassword(title: string, password: string): string {
  if (isLate(password)) {
    // These texts stand between Terraform's quotes, so they are escaped once more.
    const doubled = Fn.replace(password, String.raw`\\`, String.raw`\\\\`);
    return Fn.replace(doubled, String.raw`\"`, String.raw`\\\"`);
  }
  if (password === "" || /\p{Cc}|\$\{/u.test(password))
    throw new Error(
      `${title}: password is empty, or has a control character or '\${', which Java's login files cannot hold; choose another, or leave it out to have one generated`,
    );
  return password.replace(/["\\]/g, "\\$&");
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
  const lines = Object.entries(options).map(([key, value]) => `\n    ${key}="${value}"`);
  return `${name} {\n  org.apache.zookeeper.server.auth.DigestLoginModule required${lines.join("")};\n};\n`;
}
