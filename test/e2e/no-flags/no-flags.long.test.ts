/** Redmine and Gitea from a program without flags: closed, encrypted, and whole after bad days. */
import { inspect } from "node:util";
import { defaultPorts } from "../../../agent/src/contract/limits";
import { errorMessage } from "../../../agent/src/model/error-message";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { capture } from "../encryption/capture";
import { acceptsFrom, openToStrangers } from "../open-ports";
import { engine, TutorialReader } from "../tutorial-reader";
import { ensureGiteaImage, ensureRedmineImage } from "./images";
import { Project } from "./project";
import { giteaOf, redmineOf, writeFiles, type Site } from "./sites";

jest.setTimeout(1_800_000);

const settles = { deadlineMs: 300_000, everyMs: 2000 };
let reader: TutorialReader;
let project: Project;
let redmine: Site;
let gitea: Site;
/** The issues that both applications have confirmed. */
const added: string[] = [];

beforeAll(async () => {
  reader = await TutorialReader.create();
  project = new Project(reader);
  [redmine, gitea] = [redmineOf(reader), giteaOf(reader)];
  await ensureRedmineImage();
  await ensureGiteaImage();
  // The disks are those of a cloud's smallest server, so PostgreSQL's default size fits.
  await reader.setUp({ cloud: false, outside: "h4", diskMib: 40_960 });
  await project.create();
  await writeFiles(reader);
});

afterAll(() => reader.leave());

const addresses = (): string[] => reader.servers.map(({ address }) => address);

async function add(title: string): Promise<void> {
  for (const site of [redmine, gitea]) await site.addIssue(title);
  added.push(title);
}

/** Every server shows both applications, with all their issues. */
async function expectPages(): Promise<void> {
  for (const address of addresses())
    for (const site of [redmine, gitea])
      expect(await site.titles(address)).toEqual(added.toSorted());
}

async function runningTasks(...service: string[]): Promise<string[]> {
  const tasks = await reader.covey.json("tasks", ...service);
  return tasks.flatMap(({ id, state }) => (state === "TASK_RUNNING" ? [id] : [])).sort();
}

/** Repeats each request until the work has ended, and returns how the requests failed. */
async function failuresDuring(
  work: Promise<unknown>,
  requests: readonly (() => Promise<unknown>)[],
): Promise<string[]> {
  let isDone = false;
  const ended = work.finally(() => (isDone = true));
  const failures: string[] = [];
  const repeat = async (request: () => Promise<unknown>): Promise<void> => {
    while (!isDone && failures.length === 0)
      await Promise.try(request).catch((error: unknown) => failures.push(inspect(error)));
  };
  await Promise.all([ended, ...requests.map(repeat)]);
  return failures;
}

it("one deploy brings both applications to every server, by HTTPS", async () => {
  await project.deploy();
  for (const site of [redmine, gitea]) await site.setUp();
  await add("after-the-first-deploy");
  await expectPages();
});

it("beside 80 and 443, nothing answers a stranger without a key", async () => {
  const stranger = reader.lab.host("h4");
  const open = await openToStrangers({ hosts: reader.servers }, acceptsFrom(stranger));
  expect(open).toEqual(reader.servers.flatMap(({ name }) => [`${name}:80`, `${name}:443`]));
  for (const address of addresses()) {
    const api = `https://${address}:${defaultPorts.api}/v1/services`;
    const status = `curl -sk --noproxy '*' -o /dev/null -w '%{http_code}' ${api}`;
    expect(await stranger.shell(status)).toBe("401");
    const noReply = 9;
    for (const port of ["53", "8600"]) {
      const question = [
        "dig",
        "+time=2",
        "+tries=1",
        "-p",
        port,
        `@${address}`,
        "db.service.consul",
      ];
      expect((await stranger.exec(question)).code).toBe(noReply);
    }
  }
});

it("neither SQL nor a request is readable on the wire", async () => {
  const wire = await capture(reader.lab);
  try {
    // The title travels in requests, in SQL and to the replicas.
    await add("known-text-link");
    await expectPages();
    expect(await wire.take()).toEqual([]);
  } finally {
    await wire.stop();
  }
});

it("uploads and downloads of 20 s survive a release of Redmine", async () => {
  const before = await runningTasks("redmine");
  await project.release("redmine", "ENV RELEASE=2");
  const transfers = addresses().flatMap((address) => [
    () => redmine.upload(address),
    () => redmine.download(address),
  ]);
  expect(await failuresDuring(project.deploy(), transfers)).toEqual([]);
  expect((await runningTasks("redmine")).filter((id) => before.includes(id))).toEqual([]);
});

it("they also survive the replacement of Gitea, which must stop before its successor starts", async () => {
  const before = await runningTasks("gitea");
  const [first = "", second = ""] = addresses();
  const transfers = Promise.all([gitea.upload(first), gitea.download(second)]);
  await Promise.all([transfers, reader.type("npx covey restart gitea")]);
  await waitToPass("the successor", settles, expectPages);
  expect(await runningTasks("gitea")).not.toEqual(before);
});

it("a table lock of 30 s kills nothing, and fails no request", async () => {
  const before = await runningTasks();
  const lock = "begin; lock table settings; select pg_sleep(30); commit";
  const locked = reader.type(`npx covey exec db psql redmine -c '${lock}'`);
  const visits = addresses().map((address) => () => redmine.titles(address));
  expect(await failuresDuring(locked, visits)).toEqual([]);
  expect(await runningTasks()).toEqual(before);
});

it("a version that never listens is rolled back, and fails no request", async () => {
  await project.release("redmine", 'CMD ["sleep", "infinity"]');
  const outcome = project.deploy().then(
    () => "the deploy has succeeded",
    (error: unknown) => errorMessage((error as Error).cause),
  );
  const [first = ""] = addresses();
  expect(await failuresDuring(outcome, [() => redmine.download(first)])).toEqual([]);
  expect(await outcome).toMatch(/rolled\s+back[^]*3000|3000[^]*rolled\s+back/);
  await project.release("redmine", "ENV RELEASE=3");
  await project.deploy();
});

it("every page answers at the end, with its data", async () => {
  await add("at-the-end");
  await expectPages();
  const [first = ""] = addresses();
  await Promise.all([redmine.download(first), gitea.download(first)]);
  await waitFor({ what: "no problem", ...settles }, () => reader.type("npx covey status --check"));
  expect(await reader.type(`npx ${engine} diff`)).toContain("No changes.");
});

describe("on a day of losses", () => {
  const backUp = async (): Promise<void> => {
    for (const name of ["db", "files", "repositories"])
      await reader.type(`npx covey run backup-${name}`);
  };

  it("a wrong DELETE in Redmine is undone to the second", async () => {
    await backUp();
    await add("after-the-last-backup");
    const time = await reader.type("sleep 1; date -u +%FT%TZ");
    await reader.type("npx covey exec db psql redmine -c 'delete from issues'");
    await reader.type(`npx covey volumes restore db --time ${time.trim()}`);
    await waitToPass("the restored issues", settles, () => expectPages());
  });

  it("after all servers are erased, a deploy refuses to start on empty data", async () => {
    await add("before-the-loss");
    await backUp();
    await reader.type("npx covey backup");
    await Promise.all(reader.servers.map(({ name }) => reader.reinstall(name)));
    for (const { address } of reader.servers) {
      await reader.type(`ssh-keygen -f ~/.ssh/known_hosts -R ${address}`);
      await reader.type(`ssh-keyscan -T 30 ${address} >> ~/.ssh/known_hosts`);
    }
    await reader.type("mkdir ~/aside && mv terraform.shop.tfstate* ~/aside");
    await reader.type("cp main.ts ~/aside && sed -i 's/Image.build([^)]*)/\"unused:1\"/' main.ts");
    const said = await project
      .deploy()
      .catch((error: unknown) => errorMessage((error as Error).cause));
    expect(said).toMatch(/would start empty, but its repository has its data[^]*restoreFrom/);
    expect(await reader.covey.json("volumes")).toEqual([]);
    await reader.type(`npx ${engine} destroy --auto-approve && cp ~/aside/main.ts .`);
  });

  it("covey rebuild brings back every row and upload", async () => {
    await reader.type("npx covey rebuild --yes");
    await project.deploy();
    await reader.type("npx covey restore --resume-jobs");
    await waitToPass("both applications", settles, () => expectPages());
    const [first = ""] = addresses();
    await Promise.all([redmine.download(first), gitea.download(first)]);
  });
});
