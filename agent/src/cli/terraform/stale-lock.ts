/** A killed Terraform leaves its lock in most remote backends. */
import { spawnSync } from "node:child_process";
import { hostname, userInfo } from "node:os";

export interface Lock {
  readonly id: string;
  /** `USER@HOST`. undefined: the backend does not tell. */
  readonly who: string | undefined;
  readonly createdMs: number;
}

/** The lock that Terraform's error describes. */
export function lockIn(error: string): Lock | undefined {
  const field = (name: string): string | undefined =>
    new RegExp(`Lock Info:[^]*?\\s${name}: +(.+)`).exec(error)?.[1];
  const [id, who, created = ""] = [field("ID"), field("Who"), field("Created")];
  if (id === undefined || who === undefined) return undefined;
  // The backend `http` names the holder's id in its message, and describes the refused attempt.
  const held = /already locked: ID=(\S+)/.exec(error)?.[1] ?? id;
  if (held !== id) return { id: held, who: undefined, createdMs: NaN };
  return { id, who, createdMs: Date.parse(created.replace(/^(\S+) (\S+) \+0000.*/, "$1T$2Z")) };
}

/** Whether this user took the lock on this machine, and no Terraform of that time still runs. */
export function isStale({ who, createdMs }: Lock): boolean {
  if (who !== `${userInfo().username}@${hostname()}`) return false;
  const { status, stdout } = spawnSync("ps", ["-A", "-o", "etime=", "-o", "comm="], {
    encoding: "utf8",
  });
  return status === 0 && !mayHold(stdout, (Date.now() - createdMs) / 1000);
}

/** @param processes lines of `[[DAYS-]HOURS:]MINUTES:SECONDS PROGRAM` */
export function mayHold(processes: string, lockAgeSeconds: number): boolean {
  const lines = processes.matchAll(/^ *(?:(\d+)-)?([\d:]+) +(?:.*\/)?(?:terraform|tofu)(?!-pro)/gm);
  return [...lines].some(([, days = "0", time = ""]) => {
    const seconds = time.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
    // `ps` rounds down. A lock of unknown age may belong to any of them.
    return !(Number(days) * 86_400 + seconds + 2 < lockAgeSeconds);
  });
}
