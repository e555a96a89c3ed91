/** Each receiver refuses what the service's documentation says it refuses. */
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import * as z from "zod";
import { notifier } from "../../adapters/system/notifier";
import { webhookBody } from "./webhook-body";

const card = z.object({
  contentType: z.literal("application/vnd.microsoft.card.adaptive"),
  content: z.object({
    type: z.literal("AdaptiveCard"),
    version: z.enum(["1.2", "1.3", "1.4", "1.5"]),
    body: z.array(z.object({ type: z.string() })).min(1),
  }),
});
const teams = z.object({ type: z.literal("message"), attachments: z.array(card).min(1) });
const slack = z.object({
  text: z.string().min(1).max(40_000),
  attachments: z.array(z.object({ fallback: z.string() })).optional(),
});
const discord = z.object({
  content: z.string().min(1).max(2000),
  attachments: z.array(z.object({ id: z.string() })).optional(),
  allowed_mentions: z.object({ parse: z.array(z.enum(["roles", "users", "everyone"])) }).optional(),
});

const receivers: readonly (readonly [string, z.ZodType])[] = [
  ["https://hooks.slack.com/services/T0/B0/x", slack],
  ["https://discord.com/api/webhooks/1/x", discord],
  ["https://discord.com/api/webhooks/1/x/slack", slack],
  [
    "https://prod-1.westeurope.logic.azure.com:443/workflows/a1/triggers/manual/paths/invoke?sig=x",
    teams,
  ],
  [
    "https://a.b.environment.api.powerplatform.com/powerautomate/automations/direct/workflows/a1/triggers/manual/paths/invoke?sig=x",
    teams,
  ],
  ["https://acme.webhook.office.com/webhookb2/a@b/IncomingWebhook/c/d", teams],
  [
    "https://chat.googleapis.com/v1/spaces/A/messages?key=x",
    z.strictObject({ text: z.string().min(1).max(4096) }),
  ],
];

const fields = { job: "nightly", run: "r1", event: "failed", message: "exit 1", at: "2026" };

let rule: z.ZodType = z.never();
const server = createServer((request, response) => {
  void json(request).then((body) =>
    response.writeHead(rule.safeParse(body).success ? 204 : 400).end(),
  );
});
let local = "";

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  local = `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}/`;
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

it.each(receivers)("a local receiver with the rules of %s takes the body", async (url, own) => {
  rule = own;
  await expect(notifier.post(local, fields)).rejects.toThrow("answered 400");
  for (const sentence of ["it has failed", "<*😀&".repeat(20_000)])
    await expect(notifier.post(local, webhookBody(url, sentence, fields))).resolves.toBeUndefined();
});

it("keeps the fields for programs, and lets the sentence mention or link nobody", () => {
  expect(webhookBody("https://hooks.example/x", "<!channel> [a](b) @everyone", fields)).toEqual({
    ...fields,
    text: "&lt;!channel&gt; [a](b) @everyone",
    content: "\\<!channel\\> \\[a\\](b) @everyone",
    allowed_mentions: { parse: [] },
  });
});
