import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { recoveryText } from "../../contract/index";
import { beyondRecovery, emptyIfCutOff, placeOf, recoveryFileOf } from "./remains";

const folder = mkdtempSync(join(tmpdir(), "covey-remains-"));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, "cdktf.json"), "{}");
const project = { folder, root: join(folder, "cdktf.out/stacks/shop") };
const place = placeOf(project, { env: {} });

test("a state that is cut off is emptied and kept, and a whole one stays", async () => {
  const state = join(folder, "terraform.shop.tfstate");
  writeFileSync(state, "{}");
  expect(await emptyIfCutOff(project, place)).toBeUndefined();
  writeFileSync(state, '{"vers');
  const aside = (await emptyIfCutOff(project, place)) ?? "";
  expect([state, aside].map((one) => readFileSync(one, "utf8"))).toEqual(["", '{"vers']);
});

test("a backup gives what the cluster cannot tell, and nothing that the program has under any address", () => {
  const stored = (type: string, name: string) => ({
    type,
    name,
    instances: [{ attributes: { name } }],
  });
  const planned = (type: string, address: string, name?: string) => ({
    type,
    address: `${type}.${address}`,
    values: { name },
  });
  const kept = [stored("random_password", "db"), stored("covey_service", "removed")];
  const resources = [
    ...kept,
    stored("covey_cluster", "former"),
    stored("covey_service", "renamed"),
    stored("covey_service", "moved"),
    stored("covey_role", "counted"),
    stored("covey_volume", "data"),
  ];
  const plan = [
    planned("random_password", "db"),
    planned("covey_service", "renamed", "other"),
    planned("covey_service", "elsewhere", "moved"),
    planned("covey_role", "counted[0]", "other"),
    planned("covey_volume", "named_later"),
  ];
  const found = beyondRecovery(JSON.stringify({ resources }), plan);
  expect(JSON.parse(found ?? "")).toMatchObject({ resources: kept });
});

test("the recovery file of another stack's cluster of the same name is never taken", () => {
  const file = join(folder, "terraform.main.tfstate.recovery");
  const of = (stack: string): string =>
    recoveryText("main", "covey1j.x", { state: { stack, workspace: "default" } });
  writeFileSync(file, of("staging"));
  expect(recoveryFileOf("main", project, place)).toBeUndefined();
  writeFileSync(`${file}.1.old`, of("shop"));
  expect(recoveryFileOf("main", project, place)).toBe(`${file}.1.old`);
});
