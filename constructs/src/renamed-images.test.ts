import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LocalBackend } from "cdktf";
import { synthesized } from "../test/synthesized";
import { MemberSet, Size } from "./index";

const folder = mkdtempSync(join(tmpdir(), "covey-renamed-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const [newest, older] = ["bus:2", "bus:1"];
const images = { image: newest, formerImages: [older] };

it.each<[string, Record<string, string>, string]>([
  ["keeps a former default", { bus: older, "bus-coordinator": older }, older],
  ["keeps it after an interrupted deploy", { "bus-coordinator": older }, older],
  ["stays on the newest", { bus: newest, "bus-coordinator": newest }, newest],
  ["leaves an image that the program has dropped", { bus: "own:1" }, newest],
  ["leaves the image to the provider afterwards", { mq: older, "mq-coordinator": older }, newest],
  ["ignores other systems", { other: older }, newest],
])("a renamed system %s", (_, stored, wanted) => {
  const path = join(folder, "terraform.tfstate");
  const resources = Object.entries(stored).map(([name, image]) => ({
    ...{ mode: "managed", type: "covey_service", name },
    instances: [{ attributes: { id: `prod/${name}`, image } }],
  }));
  writeFileSync(path, JSON.stringify({ resources }));
  const find = synthesized((cluster, stack) => {
    new LocalBackend(stack, { path });
    const own = { kind: "bus", members: { default: 1, most: 1 }, dataAt: "/data" };
    const definition = { ...own, ...images, volume: { size: Size.gibibytes(1) } };
    new MemberSet(cluster, "mq", { renamedFrom: "bus" }, definition);
    cluster.addService("mq-coordinator", images);
  });
  for (const name of ["mq", "mq-coordinator"]) expect(find("service", name)["image"]).toBe(wanted);
});
