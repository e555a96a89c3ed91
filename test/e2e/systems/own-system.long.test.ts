/**
 * The NATS of examples/own-system on three hosts. Its stream keeps every confirmed message while a host
 * dies, the members are updated, one loses its volume, and all hosts restart.
 */
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { File, Size } from "@covey/constructs";
import { Nats } from "../../../examples/own-system/nats";
import { ensureNatsImage } from "../../../scripts/images/nats-image";
import { repository } from "../../../scripts/paths";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { type Container, containersOf, shellIn } from "../lab-containers";
import { expectDone } from "../terraform-project";

jest.setTimeout(600_000);

const place = new LabCluster();
const { lab, covey } = place;
const patience = { deadlineMs: 180_000, everyMs: 500, explain: () => place.evidence() };
const confirmed: number[] = [];
let image: string;
let password: string;

interface Answer {
  readonly error?: unknown;
  readonly seq: number;
  readonly message: { readonly data: string };
  readonly cluster: { readonly replicas: readonly { readonly current: boolean }[] };
}

async function deploy(memoryMib: number): Promise<void> {
  place.write((cluster) => {
    const sizes = { memory: Size.mebibytes(memoryMib), size: Size.mebibytes(100) };
    const bus = cluster.addSystem(Nats, "bus", { image, form: "directory", ...sizes });
    cluster.addJob("ping", {
      image,
      uses: { NATS_URL: bus },
      files: { "/ping.sh": File.program(join(repository, "examples/own-system/ping.sh")) },
      command: ["sh", "/ping.sh"],
    });
  });
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

async function aMember(): Promise<Container> {
  const [member] = await containersOf(lab, "bus.");
  if (!member) throw new Error("no member runs");
  return member;
}

/** One request in NATS' text protocol. */
async function request(subject: string, body: string, pass = password): Promise<Answer> {
  const { address: host } = (await aMember()).host;
  const socket = connect({ host, port: 4222, signal: AbortSignal.timeout(5000) });
  const login = JSON.stringify({ user: "app", pass, verbose: false });
  socket.write(`CONNECT ${login}\r\nSUB me 1\r\nPUB ${subject} me ${body.length}\r\n${body}\r\n`);
  try {
    for await (const line of createInterface({ input: socket })) {
      if (/^-ERR|^\{.*"error"/.test(line)) throw new Error(line);
      if (line.startsWith("{")) return JSON.parse(line) as Answer;
    }
    throw new Error(`${subject} got no answer`);
  } finally {
    socket.destroy();
  }
}

/** Adds a message, and reads all earlier ones. */
async function expectWritesGoOnAndNoneIsLost(): Promise<void> {
  const text = `${confirmed.length}`;
  confirmed.push((await waitFor("a confirmation", patience, () => request("orders", text))).seq);
  for (const [index, seq] of confirmed.entries()) {
    const read = () => request("$JS.API.STREAM.MSG.GET.orders", JSON.stringify({ seq }));
    const { message } = await waitFor(`message ${seq}`, patience, read);
    expect(atob(message.data)).toBe(`${index}`);
  }
}

function whole(): Promise<void> {
  return waitToPass("three current copies of the stream", patience, async () => {
    const tasks = await covey.json("tasks", "bus");
    expect(tasks.filter((one) => one.healthy && one.state === "TASK_RUNNING")).toHaveLength(3);
    const { replicas } = (await request("$JS.API.STREAM.INFO.orders", "")).cluster;
    expect(replicas.map(({ current }) => current)).toEqual([true, true]);
  });
}

beforeAll(async () => {
  const local = await ensureNatsImage(() => undefined);
  await place.up(3, [local]);
  image = place.image(local);
});
afterAll(() => place.down());

it("is deployed, and the second plan is empty", async () => {
  await deploy(128);
  expectDone(await place.project.plan());
  password = await shellIn(await aMember(), "cat /run/secrets/password");
  const stream = JSON.stringify({ name: "orders", num_replicas: 3 });
  await waitFor("a stream", patience, () => request("$JS.API.STREAM.CREATE.orders", stream));
  await expectWritesGoOnAndNoneIsLost();
});

it("serves a job that uses it, and no client with another password", async () => {
  expect(await covey("run", "ping")).toContain("PONG");
  await expect(request("orders", "", "guess")).rejects.toThrow(/Authorization Violation/);
});

it("survives the death of a host, whose member catches up", async () => {
  const { host } = await aMember();
  await host.kill();
  await expectWritesGoOnAndNoneIsLost();
  await lab.boot(host.name);
  await whole();
});

it("is updated", async () => {
  await deploy(160);
  await whole();
  await expectWritesGoOnAndNoneIsLost();
});

it("fills a member whose volume is replaced", async () => {
  const former = await aMember();
  const number = (await shellIn(former, "echo $COVEY_MEMBER")).trim();
  await covey("volumes", "replace", "bus", "--member", number);
  await waitFor("the member's container to end", patience, async () => {
    return (await containersOf(lab, "bus.")).every(({ id }) => id !== former.id);
  });
  await whole();
  await expectWritesGoOnAndNoneIsLost();
});

it("reports a volume that is nearly full", async () => {
  await shellIn(await aMember(), "dd if=/dev/zero of=/data/ballast bs=1M count=85");
  await waitToPass("the standing problem", patience, async () => {
    expect((await covey.tries("status")).stdout).toContain("over 80% of a member's volume");
  });
});

it("returns after all hosts have restarted", async () => {
  await Promise.all(lab.hosts.map((host) => host.kill()));
  await Promise.all(lab.hosts.map(({ name }) => lab.boot(name)));
  await whole();
  await expectWritesGoOnAndNoneIsLost();
});
