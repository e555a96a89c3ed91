/** The JSON that a webhook gets, in the form that the service behind its URL takes. */
import type { WebhookFormat } from "../../model/notify";

/** Discord's limit, and the lowest of all services. */
const charactersMost = 2000;

/** Teams: a workflow of Power Automate, or an Office 365 connector. Their hosts vary. */
const teamsPath = /\/workflows\/[^/]+\/triggers\/[^/]+\/paths\/invoke$|^\/webhookb2\//;

/** `sentence` is for people and stays text in each service. `fields` are for programs. */
export function webhookBody(url: string, sentence: string, fields: object): object {
  const { hostname = "", pathname = "" } = URL.canParse(url) ? new URL(url) : {};
  const text = slackText(sentence);
  // Google Chat refuses fields that it does not know.
  if (hostname === "chat.googleapis.com") return { text };
  // Discord and Slack have other meanings for `attachments`, so only Teams gets the card.
  if (teamsPath.test(pathname)) return { ...fields, text, ...teamsCard([sentence]) };
  return { ...fields, text, ...discordBody(sentence) };
}

export interface Message {
  readonly text: string;
  readonly isUrgent: boolean;
  /** For programs. They may be larger than chat services allow, so those do not get them. */
  readonly fields: object;
}

export interface WebhookRequest {
  readonly url: string;
  readonly body: object;
}

/** Without a format, and at an unknown host, the body suits programs, Slack and Discord at once. */
export function webhookRequest(
  receiver: { readonly url: string; readonly format?: WebhookFormat | undefined },
  message: Message,
): WebhookRequest {
  const { url, format = formatAt(new URL(url)) } = receiver;
  const { text, fields } = message;
  switch (format) {
    case "slack":
      return { url, body: { text: slackText(text), mrkdwn: false } };
    case "discord":
      return { url, body: discordBody(text) };
    case "teams":
      return { url, body: teamsCard(text.split("\n")) };
    case "ntfy":
      return ntfyRequest(new URL(url), message);
    case "json":
      return { url, body: { ...fields, text } };
    case undefined:
      return { url, body: webhookBody(url, text, fields) };
  }
}

function formatAt({ hostname, pathname }: URL): WebhookFormat | undefined {
  if (hostname === "hooks.slack.com") return "slack";
  if (/(^|\.)discord(app)?\.com$/.test(hostname) && !pathname.endsWith("/slack")) return "discord";
  if (hostname.startsWith("ntfy.")) return "ntfy";
  return teamsPath.test(pathname) ? "teams" : undefined;
}

/** ntfy turns a message of 4096 bytes into an attachment, or refuses it. */
const ntfyBytesMost = 4000;

/** ntfy reads JSON only at its root. At a topic's URL it would show the JSON as the message. */
function ntfyRequest(url: URL, { text, isUrgent }: Message): WebhookRequest {
  const path = url.pathname.split("/").filter(Boolean);
  const topic = path.pop();
  url.pathname = [...path, ""].join("/");
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(ntfyBytesMost));
  const message = read < text.length ? `${text.slice(0, read)}…` : text;
  return { url: url.href, body: { topic, message, priority: isUrgent ? 4 : 3 } };
}

function slackText(sentence: string): string {
  return fitted(sentence, (character) => slackEscapes[character] ?? character);
}

function discordBody(sentence: string): object {
  const content = fitted(sentence, (character) => character.replace(/[\\*_~`|[\]<>]/, "\\$&"));
  return { content, allowed_mentions: { parse: [] } };
}

const slackEscapes: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };

/** Cuts between two characters, so that no escape and no surrogate pair is split. */
function fitted(sentence: string, escape: (character: string) => string): string {
  let text = "";
  for (const character of sentence) {
    const escaped = escape(character);
    if (text.length + escaped.length >= charactersMost) return `${text}…`;
    text += escaped;
  }
  return text;
}

/** A TextRun, unlike a TextBlock, is not read as Markdown. */
function teamsCard(paragraphs: readonly string[]): object {
  const lines = paragraphs.map((one) => fitted(one, (character) => character));
  const content = {
    $schema: "http://adaptivecards.io/schemas/adaptive-card.json",
    type: "AdaptiveCard",
    version: "1.2",
    body: lines.map((text) => ({ type: "RichTextBlock", inlines: [{ type: "TextRun", text }] })),
  };
  const contentType = "application/vnd.microsoft.card.adaptive";
  return { type: "message", attachments: [{ contentType, contentUrl: null, content }] };
}
