/** The JSON that a webhook gets, in the form that the service behind its URL takes. */

/** Discord's limit, and the lowest of all services. */
const charactersMost = 2000;

/** Teams: a workflow of Power Automate, or an Office 365 connector. Their hosts vary. */
const teamsPath = /\/workflows\/[^/]+\/triggers\/[^/]+\/paths\/invoke$|^\/webhookb2\//;

/** `sentence` is for people and stays text in each service. `fields` are for programs. */
export function webhookBody(url: string, sentence: string, fields: object): object {
  const { hostname = "", pathname = "" } = URL.canParse(url) ? new URL(url) : {};
  const text = fitted(sentence, (character) => slackEscapes[character] ?? character);
  // Google Chat refuses fields that it does not know.
  if (hostname === "chat.googleapis.com") return { text };
  // Discord and Slack have other meanings for `attachments`, so only Teams gets the card.
  if (teamsPath.test(pathname)) return { ...fields, text, ...teamsCard(sentence) };
  const content = fitted(sentence, (character) => character.replace(/[\\*_~`|[\]<>]/, "\\$&"));
  return { ...fields, text, content, allowed_mentions: { parse: [] } };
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
function teamsCard(sentence: string): object {
  const inlines = [{ type: "TextRun", text: fitted(sentence, (character) => character) }];
  const content = {
    $schema: "http://adaptivecards.io/schemas/adaptive-card.json",
    type: "AdaptiveCard",
    version: "1.2",
    body: [{ type: "RichTextBlock", inlines }],
  };
  const contentType = "application/vnd.microsoft.card.adaptive";
  return { type: "message", attachments: [{ contentType, contentUrl: null, content }] };
}
