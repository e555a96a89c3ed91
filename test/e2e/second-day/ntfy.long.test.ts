/** The real server of ntfy takes alerts. */
import { type ChildProcess, spawn } from "node:child_process";
import { notifier } from "../../../agent/src/adapters/system/notifier";
import { type Message, webhookRequest } from "../../../agent/src/frameworks/kit/webhook-body";
import { failedJobs } from "../../../agent/test/samples/alerts";
import { fromCondaForge } from "../../../scripts/program-checks/tools";
import { waitFor } from "../../../scripts/wait";

jest.setTimeout(300_000);

const address = "127.61.0.1:28061";
let server: ChildProcess | undefined;

beforeAll(async () => {
  const program = await fromCondaForge("ntfy", "2.21.0");
  server = spawn(program, ["serve", "--listen-http", address], { stdio: "ignore" });
  await waitFor({ what: "ntfy", deadlineMs: 60_000, everyMs: 200 }, () =>
    notifier.read(`http://${address}/v1/health`),
  );
});
afterAll(() => void server?.kill());

async function shown(topic: string, message: Message): Promise<{ message: string }> {
  const { url, body } = webhookRequest(
    { url: `http://${address}/${topic}`, format: "ntfy" },
    message,
  );
  await notifier.post(url, body);
  return JSON.parse(await notifier.read(`http://${address}/${topic}/json?poll=1`)) as {
    message: string;
  };
}

it("shows an error as plain text with a high priority", async () => {
  const message = failedJobs(1, 'Größe "<b>" *x*');
  expect(await shown("one", message)).toMatchObject({ message: message.text, priority: 4 });
});

it("takes 300 alerts whose characters have three bytes", async () => {
  expect((await shown("many", failedJobs(300, "€".repeat(480)))).message).toMatch(/job j2.*€…$/);
});

it("says why it refuses a URL without a topic", async () => {
  await expect(shown("", failedJobs(1, "a"))).rejects.toThrow(/answered 400.*topic/);
});
