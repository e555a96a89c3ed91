/**
 * A job's console with a principal's token, a link and a volume, and its bad ends: the client's
 * network vanishes, the agent is killed, and the command runs out of memory.
 */
import { join } from "node:path";
import { run } from "../../scripts/command";
import { processesOf } from "../../scripts/demo/processes";
import { demoImage } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectNoOneOffStays, PseudoTerminal } from "./pseudo-terminal";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const place = new OneNode("one-offs", "10.78.86.1");
const project = new TerraformProject();
const { covey } = place;
const env = { COVEY_CONFIG: join(place.dataDir, "agent.json") };
const terminals: PseudoTerminal[] = [];

beforeAll(async () => {
  const base = { depends_on: ["covey_node.n1"], cluster: "${covey_cluster.c.access_key}" };
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 2, memory_mib: 512, disk_mib: 1024 } }) },
    covey_service: { web: place.service() },
    covey_volume: { files: { ...base, name: "files", size_mib: 32, on_destroy: "delete" } },
    covey_job: {
      migrate: {
        ...base,
        name: "migrate",
        image: demoImage,
        command: ["cat", "/files/note"],
        links: { shop: "${covey_service.web.name}" },
        volumes: [{ volume: "${covey_volume.files.name}", target: "/files" }],
      },
    },
  });
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await Promise.all(terminals.map((one) => one.close()));
  await project.destroy();
  project.remove();
  place.remove();
});

async function openShell(): Promise<PseudoTerminal> {
  const terminal = new PseudoTerminal(["run", "-it", "migrate", "--", "sh"], env);
  terminals.push(terminal);
  await terminal.shows(/# /);
  return terminal;
}

const runs = (line: string) => covey.tries("run", "-t", "migrate", "--", "sh", "-c", line);

it("has the job's links and volumes", async () => {
  const { code } = await runs("busybox nc -w 3 shop 80 </dev/null && echo linked >/files/note");
  expect(code).toBe(0);
  expect(await covey("run", "migrate")).toBe("linked\n");
});

it("needs the right to launch jobs, and the audit log names who has used it", async () => {
  const tokenOf = async (name: string, ...rights: string[]) => {
    const { token } = await covey.json(
      "principals set",
      name,
      ...rights.flatMap((one) => ["--may", one]),
    );
    return covey.with({ env: { COVEY_TOKEN: token } });
  };
  const bob = await tokenOf("bob", "read=jobs", "launch=services");
  const ann = await tokenOf("ann", "launch=jobs");
  const words = ["run", "-i", "migrate", "--", "echo", "a-password"];
  await waitToPass("the agent to know the principals", 20_000, () => ann("members"));
  expect((await bob.tries(...words)).stderr).toMatch(/principal 'bob' may not .* right 'launch'/);
  expect(await ann("run", "-t", ...words.slice(2))).toBe("a-password\n");
  const entries = await covey.json("audit", "--by", "ann");
  expect(entries[0]).toMatchObject({ kind: "job", name: "migrate", program: "echo" });
  expect(JSON.stringify(entries)).not.toContain("a-password");
});

it("says that a command is missing, or has run out of memory", async () => {
  const missing = await covey.tries("run", "-t", "migrate", "--", "rails", "console");
  expect(missing).toMatchObject({ code: 127, stderr: expect.stringContaining("rails") as string });
  const greedy = await runs("exec busybox tail /dev/zero");
  expect(greedy.code).toBe(137);
});

it("keeps its output from those who read logs", async () => {
  const shell = await openShell();
  shell.type("echo customer$((1 + 1))\r");
  await shell.shows(/customer2/);
  const task = (await covey.json("tasks")).find(
    ({ id, state }) => id.includes(".one-off.") && state === "TASK_RUNNING",
  );
  expect(await covey("logs", task?.id ?? "")).toMatch(/^\(a one-off command has no log.*\)\n$/);
  shell.type("exit\r");
  expect(await shell.exitCode).toBe(0);
});

it("ends when its client falls silent without closing the connection", async () => {
  const shell = await openShell();
  shell.type("while sleep 1; do date; done\r");
  await shell.shows(/UTC/);
  await shell.signal("SIGSTOP");
  await expectNoOneOffStays(place.name);
});

it("ends when its agent is killed, and says so", async () => {
  const shell = await openShell();
  const web = () =>
    run("docker", ["ps", "-q", "-f", `label=covey.cluster=${place.name}`, "-f", "name=web"]);
  const before = await web();
  const agent = await waitFor("the agent's process", () =>
    processesOf(place.folder).find(({ command }) => command.includes("covey.js agent ")),
  );
  process.kill(agent.pid, "SIGKILL");
  await shell.shows(/covey: the connection to \S+ broke; its node ends the command/);
  expect(await shell.exitCode).toBe(1);
  await expectNoOneOffStays(place.name);
  expect(await web()).toBe(before);
});
