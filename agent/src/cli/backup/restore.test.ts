import { Readable } from "node:stream";
import type { RestoreOrder } from "../../contract/backup";
import type { ApiClient } from "../../contract/index";
import type { World } from "../world";
import { restore, type RestoreOptions } from "./restore";

const id = "20260301T120000Z-5be1c07a9d3f2e48-scheduled";
const change = { action: "remove", kind: "service", name: "trial", effect: "it is killed" };
const missing = [{ digest: "sha256:0", bytes: 1, isCurrent: true }];

it.each<[string | undefined, RestoreOptions, string[], string]>([
  ["y\n", {}, ["listed"], "is restored"],
  [" YES\r\n", {}, ["listed"], "is restored"],
  ["\n", {}, [], "nothing is restored"],
  ["no\n", {}, [], "nothing is restored"],
  [undefined, {}, [], "add --yes"],
  [undefined, { yes: true }, ["listed"], "is restored"],
  ["y\n", { yes: true, dryRun: true }, [], "wait for the next deploy"],
])("with the answer %j and %j, the restored plans are %j", async (typed, options, marks, words) => {
  const orders: RestoreOrder[] = [];
  const client = {
    agent: () => Promise.resolve({}),
    tasks: () => Promise.resolve([]),
    planRestore: () =>
      Promise.resolve({ atMs: 0, changes: [change], warnings: [], missing, mark: "listed" }),
    restore: (order: RestoreOrder) => Promise.resolve(void orders.push(order)),
    backup: () => Promise.resolve({ restored: orders[0]?.key, pausedJobs: [] }),
  } as unknown as ApiClient;
  let said = "";
  const out = (text: unknown): void => void (said += String(text));
  const screen = {
    hasKeyboard: typed !== undefined,
    input: Readable.from([Buffer.from(typed ?? "")]),
  };
  await restore(
    client,
    { terminal: { out, error: out }, screen } as unknown as World,
    id,
    options,
  ).catch(out);
  expect(said).toContain("remove  service trial  it is killed");
  expect(said).toContain(words);
  expect(orders.map(({ mark }) => mark)).toEqual(marks);
});
