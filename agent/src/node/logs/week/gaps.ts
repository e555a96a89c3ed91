/** The sentences by which a search says what it could not see. */
import type { LogGap } from "../../../ports/log-search";
import { type Loss, ownerOf, type Period } from "./log-files";

const ofNodes = {
  dead: "it is dead or has left, and only it keeps its logs",
  silent: "it did not answer; search again",
} as const;

export function unsearched(node: string, cause: keyof typeof ofNodes): LogGap {
  return { node, cause, message: `node ${node} was not searched: ${ofNodes[cause]}` };
}

const ofLines = {
  budget: "the node's logs have reached their budget; raise `logs.budget` of the cluster",
  disk: "the node's disk is nearly full; make room there",
  rotated:
    "Docker dropped them before they were read; if the task writes much, raise the size in the task's `logs`",
  damaged: "their file is damaged",
} as const;

export function missing(node: string, period: Period, cause: Loss["cause"] | "damaged"): LogGap {
  const [first, last] = [period.first, period.last].map((time) => time.replace(/\.\d+/, ""));
  const whose = period.task || `'${ownerOf(period.folder).name}'`;
  const message = `lines of ${whose} on ${node} are missing between ${first} and ${last}: ${ofLines[cause]}`;
  return { node, cause, message };
}

export function unread(node: string, task: string): LogGap {
  const message = `the newest lines of ${task} on ${node} have not been read yet: search again, or see them with 'covey logs ${task}'`;
  return { node, cause: "unread", message };
}
