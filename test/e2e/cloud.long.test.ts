/** The tutorial and a day's commands on three hosts behind NAT, where only SSH leads to the API. */
import { attempt } from "../../scripts/command";
import { load, newPage, openBrowser, visit } from "../../scripts/console/browser";
import { receivedInTunnel } from "../../scripts/lab/tunnel-bytes";
import { waitFor, waitToPass } from "../../scripts/wait";
import { button, expectShown, watchForFaults } from "./console-browser";
import { domain, engine, TutorialReader } from "./tutorial-reader";

jest.setTimeout(1_800_000);

const settles = { deadlineMs: 240_000, everyMs: 2000 };
const untilStopped = ["Ctrl-C"];
let reader: TutorialReader;

beforeAll(async () => {
  reader = await TutorialReader.create();
  await reader.setUp({ cloud: true });
});

afterAll(() => reader.leave());

async function taskOf(service: string, node: string): Promise<string> {
  const tasks = await reader.covey.json("tasks", service);
  const found = tasks.find((task) => task.node === node && task.state === "TASK_RUNNING");
  if (found) return found.id;
  // The cluster is gone after the test, and with it the reason.
  const look = `npx covey status; npx covey tasks; npx covey why ${service}; npx covey history ${service}`;
  throw new Error(`no task of ${service} runs on ${node}:\n${await reader.type(look)}`);
}

function untilEncrypted(): Promise<void> {
  return waitToPass("the state 'encrypted'", settles, async () => {
    expect((await reader.covey.json("status")).encryption).toMatchObject({ state: "encrypted" });
  });
}

/** The local port in the output of `covey forward`. */
const portIn = (said: string): string => /127\.0\.0\.1:(\d+)/.exec(said)![1]!;
const psqlFor = (said: string): string =>
  `psql -h 127.0.0.1 -p ${portIn(said)} -U shop -d shop -At`;

it("the hosts are as strict as rented servers", async () => {
  const host = reader.lab.host("h1");
  const dial = async (target: string) =>
    (await attempt("timeout", ["3", "bash", "-c", `</dev/tcp/${target}`])).code;
  const targets = [`${host.publicAddress}/22`, `${host.publicAddress}/7440`, `${host.address}/22`];
  const noAnswer = 124;
  expect(await Promise.all(targets.map(dial))).toEqual([0, noAnswer, noAnswer]);
  const interfaces = await host.shell("ip address");
  expect(interfaces).toMatch(/eth0.* mtu 1450/);
  expect(interfaces).not.toContain(host.publicAddress);
  const bySocket = await host.exec(["bash", "-c", "nft -f - </dev/tcp/127.0.0.1/22"]);
  expect(bySocket.stderr).toContain("Not a regular file");
});

it("the tutorial leads from an empty folder to a restored database, with isolation", async () => {
  const props = "voters: 3, backup";
  await reader.build({ [props]: `${props}, network: { isolation: "enforce" }` });
  expect((await reader.covey.json("status")).network).toMatchObject({ isolation: "enforce" });
  const program = await reader.type("cat main.ts");
  for (const { address } of reader.lab.hosts) expect(program).toContain(`address: "${address}"`);
});

it("the doctor finds no fault, and names the way to the API", async () => {
  await waitFor({ what: "no problem", ...settles }, () => reader.type("npx covey status --check"));
  expect(await reader.type("npx covey doctor")).toContain("ssh root@203.0.113.");
});

it("the cluster is encrypted, and the database replicates through the tunnel", async () => {
  expect(await reader.type("cat main.ts")).not.toContain("encryption");
  await untilEncrypted();
  const received = async (): Promise<number> => {
    const each = await Promise.all(reader.lab.hosts.map((host) => receivedInTunnel(host)));
    return each.reduce((sum, bytes) => sum + bytes);
  };
  const before = await received();
  const [rows, rowBytes] = [20_000, 1000];
  await reader.during("npx covey forward 0:db", untilStopped, async (said) => {
    const fill = `create table filler as select repeat('x', ${rowBytes}) from generate_series(1, ${rows})`;
    await reader.type(`${psqlFor(said)} -c "${fill}" -c 'drop table filler'`);
  });
  await waitToPass("the rows to pass the tunnel", settles, async () => {
    expect((await received()) - before).toBeGreaterThan(rows * rowBytes);
  });
});

it("exec and forward carry megabytes both ways, and more connections than sshd has sessions", async () => {
  await reader.type("seq 2000000 > ~/sent");
  await reader.type(
    `npx covey exec -i ${await taskOf("web", "node-3")} cat < ~/sent | cmp - ~/sent`,
  );
  await reader.during("npx covey forward 0:db", untilStopped, async (said) => {
    const psql = psqlFor(said);
    const copy = "-c 'create temp table t (n int)' -c 'copy t from stdin' -c 'copy t to stdout'";
    await reader.type(`${psql} -q ${copy} < ~/sent | cmp - ~/sent`);
    const query = "select pg_is_in_recovery() from pg_sleep(3)";
    expect(await reader.type(`seq 30 | xargs -P 30 -I % ${psql} -c '${query}'`)).toBe(
      "f\n".repeat(30),
    );
  });
});

it("the console signs in, and shows logs and a terminal", async () => {
  const browser = await openBrowser();
  const faults: string[] = [];
  const use = async (said: string): Promise<void> => {
    const page = await newPage(browser);
    watchForFaults(page, faults);
    await load(page, /http:\/\/127\.0\.0\.1\S+/.exec(said)![0]);
    await expectShown(page.locator("[data-ready]"));
    await visit(page, "/services/web/logs?q=seen-live");
    await reader.type("curl -fsS https://shop.example.test/seen-live");
    await expectShown(page.getByRole("log").getByText("seen-live"));
    await visit(page, "/services/web");
    await page
      .getByRole("link", { name: /^Terminal in/ })
      .first()
      .click();
    await button(page, "Connect").click();
    const screen = page.locator(".xterm-rows");
    await expectShown(screen.getByText("$"));
    await page.keyboard.type("echo sum$((6*7))\n");
    await expectShown(screen.getByText("sum42"));
    await page.close();
  };
  await reader
    .during("npx covey console --no-open", ["#ticket="], use)
    .finally(() => browser.close());
  expect(faults).toEqual([]);
});

it("a principal's key works without the project, and the audit log names its holder", async () => {
  await reader.type("npx covey principals set ann --may launch=services --may read=services");
  await reader.type("npx covey principals key ann > ~/ann.key");
  const asAnn = 'env -C ~ COVEY_ACCESS_KEY="$(cat ~/ann.key)" "$PWD/node_modules/.bin/covey"';
  expect(await reader.type(`${asAnn} services`)).toMatch(/^web /m);
  await reader.during(`${asAnn} forward 0:web:8000`, untilStopped, async (said) => {
    expect(await reader.type(`curl -fsS localhost:${portIn(said)}`)).toBe("Welcome to the shop\n");
  });
  expect(await reader.type("npx covey audit")).toMatch(
    /ann +done +forwarded port 8000 of task 'web/,
  );
});

it("the recovery file brings back a lost state", async () => {
  await reader.type("mv terraform.shop.tfstate.recovery ~/kept && rm terraform.shop.tfstate*");
  await reader.type("npx covey recover-state ~/kept");
  expect(await reader.type(`npx ${engine} diff`)).toContain("No changes.");
});

it("with a host dead, the others serve a renewed certificate", async () => {
  const serials = (...hosts: string[]): Promise<string[]> =>
    Promise.all(
      hosts.map((name) => {
        const target = `-connect ${reader.lab.host(name).publicAddress}:443 -servername ${domain}`;
        return reader.type(
          `openssl s_client ${target} </dev/null 2>&1 | openssl x509 -noout -serial`,
        );
      }),
    );
  const [before] = await serials("h1");
  await reader.lab.host("h3").kill();
  await waitFor({ what: "the order", ...settles }, () => reader.type("npx covey renew web"));
  await waitToPass("one new certificate on both hosts", settles, async () => {
    const [first, second] = await serials("h1", "h2");
    expect([first === before, second]).toEqual([false, first]);
    const services = await reader.covey.json("services");
    const viewOf = (name: string) => services.find(({ spec }) => spec.name === name);
    expect([viewOf("front")?.phase, viewOf("web")?.certificate?.delivered]).toEqual([
      "running",
      true,
    ]);
  });
  await reader.lab.boot("h3");
  await waitFor({ what: "no problem", ...settles }, () => reader.type("npx covey status --check"));
  // An instance that is still starting is no problem. Its first answer must have the new certificate.
  const returned = await waitFor({ what: "h3 to answer", ...settles }, () => serials("h3"));
  const all = new Set([...returned, ...(await serials("h1", "h2"))]);
  expect([all.size, all.has(before!)]).toEqual([1, false]);
});

it("with the first host dead, a running forward and new commands work", async () => {
  const task = await taskOf("web", "node-2");
  await reader.during("npx covey forward 0:db:5432", untilStopped, async (said) => {
    const write = () => reader.type(`${psqlFor(said)} -c 'insert into orders default values'`);
    await write();
    await reader.lab.host("h1").kill();
    await waitFor({ what: "a write to the primary", ...settles }, write);
  });
  await waitFor({ what: "a master that has heard from both nodes", ...settles }, () =>
    reader.type("npx covey tasks"),
  );
  expect(await reader.type("npx covey members")).toMatch(/node-1 .*(dead|suspect)/);
  expect(await reader.type(`npx covey exec ${task} printenv COVEY_NODE`)).toBe("node-2\n");
  await reader.during(`npx covey forward 0:${task}`, untilStopped, async (said) => {
    await reader.type(`curl -fsS localhost:${portIn(said)}/without-h1`);
  });
  await reader.during("npx covey logs web -f", ["GET /without-h1"]);
});

it("the host returns, and a destroy leaves no container", async () => {
  await reader.lab.boot("h1");
  await waitFor({ what: "no problem", ...settles }, () => reader.type("npx covey status --check"));
  await untilEncrypted();
  expect(await reader.remove()).toBe("");
});
