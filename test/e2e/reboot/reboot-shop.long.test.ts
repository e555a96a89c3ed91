/**
 * `covey reboot` and `covey shutdown` of three hosts under the tutorial's shop. The first host does
 * not return until it is booted from outside, and the same command then finishes the others.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describeWith } from "../../../agent/test/needs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { PowerSwitch } from "../../../scripts/lab/power-switch";
import { binDir, repository } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { stepsOf } from "../page-steps";
import { expectDone } from "../terraform-project";
import { Visitors } from "./visitors";

jest.setTimeout(1_200_000);

const port = 8080;
const say = (line: string) =>
  process.stderr.write(`reboot ${new Date().toISOString().slice(11, 19)}: ${line}\n`);

function ofTutorial(name: string): string {
  const steps = stepsOf(readFileSync(join(repository, "docs/start/tutorial.md"), "utf8"));
  return steps.flatMap((one) => (one.kind === "write" && one.file === name ? one.text : []))[0]!;
}

/** PostgreSQL's image has Python and its driver, so the shop needs no build. */
function shopOf(image: string, balancerImage: string): Program {
  return (cluster, { File, Health, Size }) => {
    const db = cluster.addPostgres("db", { image, size: Size.mebibytes(600), form: "directory" });
    const database = db.addDatabase("shop");
    const shop = {
      image,
      cpus: 0.5,
      memory: Size.mebibytes(128),
      files: {
        "/app/shop.py": ofTutorial("app/shop.py"),
        "/app/migrate.py": ofTutorial("app/migrate.py"),
        "/app/till.py": File.from(join(__dirname, "till.py")),
      },
      links: { db: database },
      secretEnv: { DATABASE_URL: database.urlAt("db") },
    };
    const web = cluster.addService("web", {
      ...shop,
      command: ["python3", "/app/shop.py"],
      beforeUpdate: cluster.addJob("migrate", { ...shop, command: ["python3", "/app/migrate.py"] }),
      instances: 3,
      port: 8000,
      health: Health.tcp({ timeoutMs: 5000, graceMs: 60_000 }),
    });
    cluster.addService("till", {
      ...shop,
      command: ["python3", "/app/till.py"],
      killGraceMs: 30_000,
    });
    const listeners = [{ port, service: web }];
    cluster.addLoadBalancer("front", { image: balancerImage, instances: 3, listeners });
  };
}

describeWith("a lab", missingForLab, "the tutorial's shop on three hosts", () => {
  const place = new LabCluster();
  const { lab } = place;
  const power = new PowerSwitch(lab);
  let visitors: Visitors | undefined;

  const { json } = place.covey.with({ flags: ["--wait", "60"] });
  const copies = async () =>
    (await json("volumes")).flatMap(({ members }) =>
      members.map(({ node, oldCopies }) => ({ node, oldCopies })),
    );
  const patience = { deadlineMs: 240_000, everyMs: 1000 };
  const rows = async () => {
    const list = () => place.covey("exec", "till", "python3", "/app/till.py", "list");
    return (await waitFor("the rows", patience, list)).split("\n");
  };

  /** Shows the progress, tells the visitors which host goes down, and presses Ctrl-C if that is broken. */
  async function covey(...words: string[]): Promise<{ code: number; said: string }> {
    const child = spawn(join(binDir, "covey"), words, {
      cwd: place.project.dir,
      env: projectEnvironment(),
    });
    let said = "";
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on("line", (line) => {
        const [, host] = /^(h\d): draining/.exec(line) ?? [];
        if (host !== undefined && visitors) visitors.down = lab.host(host).address;
        const [, awaited = ""] = /^waiting for (h\d) to boot/.exec(line) ?? [];
        if (power.broken.has(awaited)) child.kill("SIGINT");
        said += `${line}\n`;
        say(line);
      });
    const [code] = (await once(child, "close")) as [number];
    return { code, said };
  }

  beforeAll(async () => {
    const images = [await ensurePostgresImage(say), await ensureHaproxyImage(say)] as const;
    await place.up(3, images);
    await power.start();
    place.project.deadlineMs = 600_000;
    expectDone(await place.deploy(shopOf(place.image(images[0]), place.image(images[1]))));
    say("deployed");
  });

  afterAll(async () => {
    await visitors?.stop();
    await power.stop().finally(() => place.down());
  });

  it("touches nothing without consent, or if one machine cannot be switched off", async () => {
    expect(await covey("shutdown")).toEqual({
      code: 2,
      said: expect.stringContaining("add --yes") as string,
    });
    await lab.host("h3").shell("mv /usr/sbin/poweroff /usr/sbin/poweroff.away");
    const refused = await covey("shutdown", "--yes");
    await lab.host("h3").shell("mv /usr/sbin/poweroff.away /usr/sbin/poweroff");
    expect(refused).toEqual({
      code: 1,
      said: expect.stringMatching(/'h3'.*'poweroff' is not/) as string,
    });
    expect(power.orders).toEqual([]);
  });

  it("reboots each host once, the master last, although the first stays off for a while", async () => {
    const before = await copies();
    const [first = "", ...others] = (await json("nodes"))
      .sort((a, b) => Number(a.master) - Number(b.master))
      .map(({ name }) => name);
    const visits = (visitors = new Visitors(
      lab.hosts.map(({ address }) => address),
      port,
    ));
    await waitFor("orders", patience, () => visits.orders.at(10));
    power.broken.add(first);
    const stopped = await covey("reboot", "--yes");
    expect(stopped).toEqual({
      code: 1,
      said: expect.stringContaining(`covey forget ${first}`) as string,
    });
    await waitFor("the host to be off", patience, () => !lab.host(first).isUp);
    expect(power.orders).toEqual([`${first} reboot`]);
    power.broken.clear();
    await lab.boot(first);
    const { code } = await covey("reboot", "--yes");
    const ordered = visits.orders.length;
    await waitFor("further orders", patience, () => visits.orders.at(ordered + 10));
    await visits.stop();
    const { greetings, failedGreetings, orders, longestPauseMs } = visits;
    say(
      `${greetings} greetings, ${orders.length} orders, longest pause ${Math.round(longestPauseMs)} ms, load ${loadavg().join(" ")}`,
    );
    expect([code, power.orders]).toEqual([0, [first, ...others].map((name) => `${name} reboot`)]);
    const found = new Set(await rows());
    expect(orders.filter((id) => !found.has(id))).toEqual([]);
    expect(new Set(orders).size).toBe(orders.length);
    expect([failedGreetings, await copies()]).toEqual([[], before]);
  });

  it("has paused writes for less than 2 s", () => {
    expect(visitors?.longestPauseMs).toBeLessThan(2000);
  });

  it("shuts down with a last save to the database, and returns with the boots", async () => {
    await visitors?.stop();
    const till = (await json("tasks", "till")).find(({ state }) => state === "TASK_RUNNING");
    expect((await covey("shutdown", "--yes")).code).toBe(0);
    await waitFor("all hosts to be off", patience, () => lab.hosts.every(({ isUp }) => !isUp));
    await power.stop();
    for (const name of ["h3", "h1", "h2"]) await lab.boot(name);
    say("booted");
    expect(await rows()).toEqual(expect.arrayContaining([till?.id, ...(visitors?.orders ?? [])]));
    await waitFor("no problems", patience, () => place.covey("status", "--check"));
    say("whole");
  });
});
