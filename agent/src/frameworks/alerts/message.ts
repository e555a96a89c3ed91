/** The words and fields that receivers get. */
import { formatTime, type StandingProblem } from "../../contract/index";
import type { AlertNotice } from "../../contract/notify";
import { alertRuleOf } from "../../contract/problem-table";
import type { Message } from "../kit/webhook-body";
import type { Alert } from "./ledger";
import { alertKey, timing } from "./rules";

/** Leaves room for escapes below Discord's 2000 characters. */
const textMost = 1600;
const effectsNamed = 6;

export function noticeOf(alert: Alert, effects: readonly StandingProblem[]): AlertNotice {
  const { problem, sinceMs, untilMs, flapping = false } = alert;
  const { kind, name, member, cause, severity, message } = problem;
  return {
    id: `${alertKey(problem)} ${timeOf(sinceMs)}`,
    event: untilMs === undefined ? "began" : "ended",
    ...{ kind, name, member, cause, severity, flapping },
    message: oneLine(message, alertRuleOf(problem).messageMost),
    since: timeOf(sinceMs),
    until: untilMs === undefined ? undefined : timeOf(untilMs),
    effects: effects.map(titleOf),
  };
}

/** One message for all that a receiver lacks. The text may leave some out; the fields have all. */
export function messageOf(cluster: string, notices: readonly AlertNotice[]): Message {
  const alerts = [...notices].sort((a, b) => rankOf(a) - rankOf(b));
  let text = `Covey cluster '${cluster}':`;
  for (const [index, alert] of alerts.entries()) {
    const line = lineOf(alert);
    if (index > 0 && text.length + line.length > textMost) {
      text += `\nand ${alerts.length - index} more: 'covey problems' lists all that stand`;
      break;
    }
    text += `\n${line}`;
  }
  const isUrgent = alerts.some(({ event, severity }) => event === "began" && severity === "error");
  return { text, isUrgent, fields: { cluster, alerts } };
}

export function testMessage(cluster: string): Message {
  const text = `Covey cluster '${cluster}':\nTEST: its alerts arrive here`;
  return { text, isUrgent: false, fields: { cluster, test: true, alerts: [] } };
}

/** A task's output may be part of a problem, and must not forge a line of the message. */
export function oneLine(text: string, most: number): string {
  const characters = Array.from(text.replace(/[\p{C}\s]+/gu, " ").trim());
  return characters.slice(0, most).join("") + (characters.length > most ? "…" : "");
}

function timeOf(wallMs: number): string {
  return formatTime(Math.floor(wallMs / 1000) * 1000);
}

function rankOf({ event, severity, kind }: AlertNotice): number {
  if (event === "ended") return 3;
  return severity === "warning" ? 2 : Number(kind !== "node");
}

function lineOf(alert: AlertNotice): string {
  const { severity, message, since, until, flapping, effects } = alert;
  if (until !== undefined) {
    const lasting = effects.length > 0 ? `. Still recovering: ${listed(effects)}` : "";
    return `RESOLVED: ${titleOf(alert)}, from ${since} to ${until}${lasting}`;
  }
  const parts = [`${severity.toUpperCase()}: ${titleOf(alert)}: ${message}`];
  if (effects.length > 0) parts.push(`Affected: ${listed(effects)}`);
  if (flapping)
    parts.push(
      `This problem comes and goes, so it counts as resolved only after ${timing.calmMs / 60_000} quiet minutes`,
    );
  return parts.join(". ");
}

function listed(effects: readonly string[]): string {
  const more = effects.length - effectsNamed;
  return effects.slice(0, effectsNamed).join(", ") + (more > 0 ? ` and ${more} more` : "");
}

function titleOf({ kind, name, member, cause }: StandingProblem): string {
  return `${kind} ${name}${member === undefined ? "" : `, member ${member}`} (${cause})`;
}
