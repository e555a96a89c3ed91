/**
 * An apply that is interrupted, or whose machine stops answering, and how the next apply continues.
 */
import { userInfo } from "node:os";
import { describeWith } from "../../agent/test/needs";
import {
  CuttableWay,
  sshdProbe,
  SshKeys,
  SshServer,
} from "../../provider/test/connection/ssh-server";
import { untouched } from "../../provider/test/connection/untouched";
import { run } from "../../scripts/command";
import { processesOf, signalProcess, type ProcessSeen } from "../../scripts/demo/processes";
import { pauseAgent } from "../../scripts/lab/agents";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

/** Less than the size of the packed Node.js program that each machine gets. */
const someBytes = 4 * 1024 * 1024;
const neverHealthy = { command: ["sleep", "1000"] };

jest.setTimeout(300_000);

describeWith("sshd", sshdProbe, "an apply that is broken off", () => {
  const place = new OneNode("torn", "127.78.5.1");
  const project = new TerraformProject();
  const keys = new SshKeys();
  let server: SshServer;
  let way: CuttableWay;
  let port: number;

  beforeAll(async () => {
    const { PATH = "" } = projectEnvironment();
    server = await SshServer.start(keys, { environment: [`PATH=${PATH}`] });
    way = new CuttableWay(server.port);
    port = await way.open();
    write();
    expectDone(await project.init());
  });

  afterAll(async () => {
    way.mend();
    for (const { pid } of agents()) signalProcess(pid, "SIGCONT");
    await project.destroy();
    way.close();
    await server.stop();
    project.remove();
    place.remove();
    keys.remove();
  });

  function write(web?: Record<string, unknown>): void {
    const ssh = {
      host: "127.0.0.1",
      port,
      user: userInfo().username,
      private_key_file: keys.user,
      host_key: keys.publicKey(keys.host),
    };
    project.write({
      covey_cluster: { c: place.cluster() },
      covey_node: { n1: place.node({ ...untouched, local: undefined, ssh }) },
      ...(web === undefined ? {} : { covey_service: { web: place.service(web) } }),
    });
  }

  const agents = (): readonly ProcessSeen[] =>
    processesOf(place.folder).filter(({ command }) => command.includes("covey.js agent"));

  /** Ids and start times of the cluster's containers. */
  async function containers(): Promise<string> {
    const of = ["--no-trunc", "--filter", "label=covey.cluster=torn"];
    const ids = (await run("docker", ["ps", "-q", ...of])).trim();
    if (ids === "") return "";
    return run("docker", ["inspect", "-f", "{{.Id}} {{.State.StartedAt}}", ...ids.split("\n")]);
  }

  const untilContainer = (): Promise<string> =>
    waitFor({ what: "a container", deadlineMs: 60_000 }, async () => {
      const found = await containers();
      return found === "" ? undefined : found;
    });

  it("by a cut cable while it copies a node's programs names the machine and the step, and leaves a tainted node", async () => {
    const isCut = way.cutAfter(someBytes);
    const apply = project.start("apply", "-auto-approve");
    await isCut;
    const broken = await apply.ended;
    expect(broken.code).toBe(1);
    expect(broken.text).toMatch(
      new RegExp(
        `Node 'n1': could not copy \\S+ to \\S+/n1/node-.* on ssh \\S+@127\\.0\\.0\\.1:${port}: the connection broke before it had ended`,
      ),
    );
    expect(project.instance("covey_node", "n1")).toMatchObject({
      status: "tainted",
      attributes: { name: "n1", status: "down" },
    });
    way.mend();
  });

  it("by Ctrl-C while it makes a node leaves the node in the state, and the next apply goes on", async () => {
    const apply = project.start("apply", "-auto-approve");
    await waitFor(
      { what: "the agent to be started", deadlineMs: 120_000 },
      () => agents().length > 0,
    );
    apply.interrupt();
    const interrupted = await apply.ended;
    expect(project.attributes("covey_node", "n1")).toBeDefined();
    expect(interrupted.text).toMatch(/[Ii]nterrupt/);
    expectDone(await project.apply());
    expectDone(await project.plan());
    expect(project.attributes("covey_node", "n1")).toMatchObject({ status: "alive" });
  });

  it("by Ctrl-C while it waits for a service leaves the service in the state", async () => {
    write(neverHealthy);
    const apply = project.start("apply", "-auto-approve");
    await untilContainer();
    apply.interrupt();
    expect((await apply.ended).code).toBe(1);
    expect(project.attributes("covey_service", "web")).toMatchObject({ name: "web" });
    write();
    expectDone(await project.apply());
    expect(await containers()).toBe("");
  });

  it("by a silent agent while it waits for a service ends at its deadline, and the next apply makes the service anew", async () => {
    const timeouts = { create: "20s" };
    write({ ...neverHealthy, timeouts });
    const apply = project.start("apply", "-auto-approve");
    await untilContainer();
    const silent = agents();
    expect(silent).toHaveLength(1);
    for (const { pid } of silent) pauseAgent(pid);
    const broken = await apply.ended;
    for (const { pid } of silent) signalProcess(pid, "SIGCONT");
    expect(broken.code).toBe(1);
    expect(broken.text).toMatch(/Service 'web' was put, but not seen running .*127\.78\.5\.1:7440/);
    expect(project.instance("covey_service", "web")).toMatchObject({
      status: "tainted",
      attributes: { name: "web", healthy: 0 },
    });
    write({ timeouts });
    expectDone(await project.apply());
    expectDone(await project.plan());
    expect(project.attributes("covey_service", "web")).toMatchObject({ healthy: 1 });
  });

  it("is followed by one that restarts a killed agent and supervisor, but no container", async () => {
    const before = await containers();
    for (const { pid, command } of processesOf(place.folder))
      if (!command.includes("consul agent")) process.kill(pid, "SIGKILL");
    const planned = await project.plan();
    expect(planned).toMatchObject({ code: 2 });
    expect(planned.text).toMatch(/status\s+= "down" -> "alive"/);
    expectDone(await project.apply());
    expectDone(await project.plan());
    expect(await containers()).toBe(before);
  });
});
