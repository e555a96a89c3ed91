/** A server is removed from the program while it is off, and then returns with its files. */
import { demoImage } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 1 });
const patience = { deadlineMs: 240_000, everyMs: 1000 };
const log = "/var/lib/covey/lab/h2/agent.log";

const program: Program = (cluster) => {
  cluster.addService("web", { image: place.image(demoImage), port: 80, everywhere: true });
};
const nodes = async () =>
  (await place.covey.json("nodes")).filter(({ attached }) => attached).map(({ name }) => name);
const onSecond = async (script: string) => (await place.lab.host("h2").shell(script)).trim();

async function removeWhileOff(): Promise<void> {
  await place.lab.host("h2").kill();
  await waitToPass("the node's death", patience, async () => {
    expect(await place.covey("members")).toMatch(/^h2 .*dead/m);
  });
  await place.covey("forget", "h2");
  const removal = await place.deploy(program, ["h2"]);
  expectDone(removal);
  expect(removal.text).toContain("was given up");
}

async function expectRefusal(count: number): Promise<void> {
  await place.lab.boot("h2");
  await waitFor("the refusal", patience, async () => {
    const refusals = await onSecond(`grep -c 'The agent ends its tasks and stops' ${log} || true`);
    return Number(refusals) === count;
  });
  await waitToPass("the agent's end", patience, async () => {
    expect(await onSecond("ss -Hltn 'sport = 7440 or sport = 8500'; docker ps -q")).toBe("");
  });
  expect(await nodes()).toEqual(["h1"]);
}

beforeAll(async () => {
  await place.up(2, []);
  expectDone(await place.deploy(program));
});
afterAll(() => place.down());

it("is refused while the mesh still knows it, and stops", async () => {
  await removeWhileOff();
  await expectRefusal(1);
});

it("is refused as a stranger, after a restart of the voter", async () => {
  await place.lab.host("h2").kill();
  await place.lab.host("h1").kill();
  await place.lab.boot("h1");
  await waitToPass("the voter", patience, async () => expect(await nodes()).toEqual(["h1"]));
  await expectRefusal(2);
  expect(await place.covey("members")).not.toContain("h2");
});

it("joins under its old name when the program has it again", async () => {
  expectDone(await place.deploy(program));
  expect(await nodes()).toEqual(["h1", "h2"]);
  expectDone(await place.project.plan());
});
