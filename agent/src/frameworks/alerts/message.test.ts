import { StrictReceivers } from "../../../test/fakes/strict-receivers";
import { failedJobs } from "../../../test/samples/alerts";
import { notifier } from "../../adapters/system/notifier";
import { webhookRequest } from "../kit/webhook-body";

let receivers: StrictReceivers;
beforeEach(() => (receivers = new StrictReceivers()).listen("127.0.0.1"));
afterEach(() => receivers.close());

const urls = {
  slack: "https://hooks.slack.com/services/T0/B0/x",
  discord: "https://discord.com/api/webhooks/1/x",
  teams: "https://a.logic.azure.com/workflows/a1/triggers/manual/paths/invoke?sig=x",
  json: "https://hooks.example/x",
};

it.each(Object.entries(urls))("%s takes 300 alerts with markup and mentions", async (name, url) => {
  const { body } = webhookRequest(
    { url },
    failedJobs(300, "<!channel> @everyone *😀* ".repeat(500)),
  );
  await notifier.post(receivers.url(name), body);
  expect(receivers.texts(name)).toEqual([expect.stringMatching(/ERROR: job j0.*and 298 more/s)]);
});

it("learns how long Slack wants it to wait", async () => {
  const post = () => notifier.post(receivers.url("slack"), { text: "a" });
  await expect(Promise.all([post(), post(), post()])).rejects.toMatchObject({ retryAfterMs: 1000 });
});

it("lets no output of a task forge a line", () => {
  expect(failedJobs(1, "a\r\nRESOLVED:\u202e b").text).toBe(
    "Covey cluster 'shop':\nERROR: job j0 (failed): a RESOLVED: b",
  );
});

it("posts to ntfy's root, also below a path, with the credentials", () => {
  expect(
    webhookRequest({ url: "https://u:p@ntfy.example/sub/ops/?auth=x" }, failedJobs(1, "a")),
  ).toMatchObject({ url: "https://u:p@ntfy.example/sub/?auth=x", body: { topic: "ops" } });
});
