import type { Command } from "commander";
import type { NotifyView } from "../contract/index";
import type { Question } from "./question";
import { cell, table } from "./table";

type Inquire = (command: Command, question: () => Question<NotifyView>) => void;

const testSeconds = 20;

/** `covey notify` and `covey notify test`. */
export function registerNotify(notify: Command, inquire: Inquire): void {
  inquire(notify, () => ({
    ask: (client, call) => client.notify(call),
    show: (view) => showNotify(view, "no refusal"),
  }));
  const test = notify.command("test").description("let the master send a test to each receiver");
  inquire(test, testQuestion);
  // The master waits up to 10 s for a receiver.
  test.options.find((option) => option.name() === "timeout")?.default(testSeconds);
  test.setOptionValueWithSource("timeout", testSeconds, "default");
}

function testQuestion(): Question<NotifyView> {
  let isRefused = false;
  return {
    async ask(client, call) {
      const view = await client.testNotify(call);
      isRefused = [...view.receivers, view.heartbeat].some((one) => one?.refusal !== undefined);
      return view;
    },
    show: (view) => showNotify(view, "took the test"),
    exitCode: () => Promise.resolve(Number(isRefused)),
  };
}

function showNotify({ receivers, heartbeat }: NotifyView, good: string): string {
  const rows = receivers.map(({ name, format, waiting, refusal = good }) => [
    name,
    format ? `alerts (${format})` : "alerts",
    String(waiting),
    cell(refusal),
  ]);
  if (heartbeat) {
    const { name, everyMs, refusal = good } = heartbeat;
    rows.push([name, `a heartbeat every ${everyMs / 1000} s`, "-", cell(refusal)]);
  }
  if (rows.length === 0) return "nobody gets alerts: give the cluster 'notify', and deploy\n";
  return table(["RECEIVER", "GETS", "WAITING", "STATE"], rows);
}
