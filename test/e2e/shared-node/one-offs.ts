/** `covey run -it` at a migration's job, from a real pseudo-terminal. */
import { join } from "node:path";
import { attempt, run } from "../../../scripts/command";
import { demoImage } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { expectNoOneOffStays, PseudoTerminal } from "../pseudo-terminal";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const { covey } = place;
const env = { COVEY_CONFIG: join(place.dataDir, "agent.json") };
const nextImage = `covey-test/${place.name}-one-offs:2`;
const terminals: PseudoTerminal[] = [];

function write(image: string): void {
  const base = { depends_on: ["covey_node.n1"], cluster: "${covey_cluster.c.access_key}", image };
  setResources("one-offs", {
    covey_job: {
      schema: {
        ...base,
        name: "schema",
        container: { entrypoint: ["echo", "the migration"] },
        command: ["has run"],
        secrets: { DATABASE_URL: "postgres://the-secret" },
        secret_env: ["DATABASE_URL"],
        retries: 2,
      },
      seeds: { ...base, name: "seeds", command: ["true"], after: ["${covey_job.schema.name}"] },
    },
    covey_service: {
      store: place.service({
        name: "store",
        instances: 2,
        env: { IMAGE: image },
        before_update: "${covey_job.schema.name}",
      }),
    },
  });
}

async function openShell(): Promise<PseudoTerminal> {
  const terminal = new PseudoTerminal(["run", "-it", "schema", "--", "sh"], env);
  terminals.push(terminal);
  await terminal.shows(/# /);
  return terminal;
}

function inShell(line: string): ReturnType<typeof attempt> {
  return attempt("sh", ["-c", line], { env: { ...projectEnvironment(), ...env } });
}

describe("a job's console", () => {
  beforeAll(async () => {
    await run("docker", ["tag", demoImage, nextImage]);
    write(demoImage);
    expectDone(await project.apply());
  });

  afterAll(async () => {
    await Promise.all(terminals.map((one) => one.close()));
    // The next subject's apply removes them.
    setResources("one-offs", {});
    await attempt("docker", ["rmi", nextImage]);
  });

  it("has a terminal and the job's secrets, and outlives a deploy that migrates with another image", async () => {
    const shell = await openShell();
    shell.type("kept=$DATABASE_URL; stty size; echo busy$((1 + 1)); cat\r");
    await shell.shows(/31 101\s+busy2/);
    write(nextImage);
    expectDone(await project.apply());
    // Ctrl-C ends the command in the container, and not `covey`.
    shell.type("\x03");
    await shell.shows(/\^C\s+\S* ?# /);
    shell.type('echo "still $kept"; exit 7\r');
    await shell.shows(/still postgres:\/\/the-secret/);
    expect(await shell.exitCode).toBe(7);
  });

  it("takes piped input, and keeps the command's streams apart", async () => {
    const line = `seq 200000 | covey run -i schema -- sh -c 'wc -l; echo "in $COVEY_JOB" >&2; exit 3'`;
    const { code, stdout, stderr } = await inShell(line);
    expect([code, stdout]).toEqual([3, "200000\n"]);
    expect(stderr).toMatch(/^in schema$/m);
  });

  it("may end before its input does", async () => {
    const ended = await inShell("yes | covey run -it schema -- busybox head -n 1");
    expect(ended).toMatchObject({ code: 0, stdout: "y\n" });
  });

  it("ends when its client is killed, and no console leaves a container", async () => {
    await (await openShell()).signal("SIGKILL");
    await expectNoOneOffStays(place.name);
  });

  it("is in the audit log, and is no run of the job", async () => {
    const entries = (await covey.json("audit")).filter(({ text }) => text.includes("a one-off"));
    expect(entries.map(({ name, program, outcome }) => [name, program, outcome])).toEqual(
      ["sh", "sh", "busybox", "sh"].map((program) => ["schema", program, "done"]),
    );
    const runs = await covey.json("runs", "schema");
    expect(runs.map(({ cause, state }) => `${cause} ${state}`)).toEqual(
      Array(2).fill("update succeeded"),
    );
    expect(await covey.json("runs", "seeds")).toHaveLength(2);
    expect(JSON.stringify(await covey.json("problems"))).not.toContain("schema");
  });

  it("may have a service's definition, and is then none of its instances", async () => {
    const line = `echo typed | covey run -i store -- sh -c 'cat; echo "$IMAGE $COVEY_TASK_ID"'`;
    const { code, stdout } = await inShell(line);
    expect([code, stdout]).toEqual([
      0,
      expect.stringContaining(`typed\n${nextImage} store.one-off.`),
    ]);
    await expectNoOneOffStays(place.name);
  });

  it("differs from 'covey exec', which chooses one of a service's instances", async () => {
    const { stdout, stderr } = await covey.tries(
      "exec",
      "store",
      "sh",
      "-c",
      "echo $COVEY_TASK_ID",
    );
    expect(stderr).toBe(`covey: a healthy instance of store is task ${stdout.trim()} on n1\n`);
  });
});
