/**
 * Images that the deploy builds, on a lab without a registry. h1 and h3 have Docker's classic image
 * store. h2, and h4 which joins later, have containerd's.
 */
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import type { ImageOptions } from "@covey/constructs";
import type { ImageView, TaskView } from "../../agent/src/contract/index";
import { describeWith } from "../../agent/test/needs";
import { attempt, run } from "../../scripts/command";
import { ensureNewDocker } from "../../scripts/lab/current-docker";
import { useContainerdStore } from "../../scripts/lab/docker-upgrade";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { expectDone } from "./terraform-project";
import { ask } from "./traffic";

const mebibyte = 1024 * 1024;
const slowMs = 600_000;

describeWith("a lab", missingForLab, "own images", () => {
  const cluster = new LabCluster();
  const { lab, project } = cluster;
  const folder = join(project.dir, "app");
  const progressFile = join(project.dir, "progress");
  let options: ImageOptions = {};
  let without = ["h4"];
  let more: Program = () => undefined;

  const program: Program = (c, covey) => {
    const { Image, Health } = covey;
    const image = Image.build(folder, options);
    c.addService("web", { image, everywhere: true, port: 80, health: Health.http("/") });
    c.addJob("show", { image, command: ["cat", "/www/index.html"] });
    more(c, covey);
  };
  const save = (name: string, text: string | Buffer): void =>
    fs.writeFileSync(join(folder, name), text);
  const dockerfile = (...last: string[]): void =>
    save(
      "Dockerfile",
      [`FROM ${demoImage}`, "COPY big /big", "COPY index.html /www/", ...last, ""].join("\n"),
    );
  const progress = (): string => fs.readFileSync(progressFile, "utf8");
  const deploy = async (): Promise<void> => {
    fs.writeFileSync(progressFile, "");
    expectDone(await cluster.deploy(program, without));
  };
  const { json } = cluster.covey.with({ flags: ["--wait", "60"] });
  const images = (): Promise<ImageView[]> => json("images");
  const running = async (): Promise<TaskView[]> =>
    (await json("tasks", "web")).filter(({ state }) => state === "TASK_RUNNING");
  const answers = async (): Promise<Record<string, string>> => {
    const all = (await running()).map(async ({ node, address, ports }) => {
      const { text } = await ask({ host: address, port: ports[0]?.hostPort ?? 0 });
      return [node, text] as const;
    });
    return Object.fromEntries(await Promise.all(all));
  };
  const patience = { deadlineMs: 180_000, everyMs: 250 };
  const all = (text: string, nodes = ["h1", "h2", "h3"]) =>
    Object.fromEntries(nodes.map((node) => [node, text]));
  /** The bytes that this machine has sent into the lab. */
  const sent = (): number =>
    Number(fs.readFileSync(`/sys/class/net/${lab.plan.interface}/statistics/tx_bytes`, "utf8"));
  const blobsOn = async (host: string): Promise<string[]> =>
    (
      await lab
        .host(host)
        .shell("find /var/lib/covey -path '*/images/*' -type f ! -path '*/drafts/*'")
    )
      .split("\n")
      .filter(Boolean);

  beforeAll(async () => {
    await cluster.up(4, []);
    const usr = await ensureNewDocker();
    await Promise.all(["h2", "h4"].map((name) => useContainerdStore(lab, name)));
    // The current command line with buildx works with both engines.
    const config = join(project.dir, "docker");
    fs.mkdirSync(config);
    fs.symlinkSync(join(usr, "libexec/docker/cli-plugins"), join(config, "cli-plugins"));
    fs.symlinkSync(join(usr, "bin/docker"), join(config, "docker"));
    const PATH = `${config}:${projectEnvironment()["PATH"] ?? ""}`;
    Object.assign(project.environment, {
      COVEY_PROGRESS: progressFile,
      DOCKER_CONFIG: config,
      PATH,
    });
    fs.mkdirSync(folder);
    dockerfile();
    save("big", randomBytes(8 * mebibyte));
    save("index.html", "one");
  }, slowMs);

  afterAll(async () => {
    await cluster.down();
    const tags = await run("docker", [
      "images",
      "--format",
      "{{.Repository}}:{{.Tag}}",
      "covey-build/app",
    ]);
    await attempt("docker", ["rmi", ...tags.split("\n").filter(Boolean)]);
  }, slowMs);

  it(
    "one deploy builds the folder and runs it with both image stores",
    async () => {
      await deploy();
      expect(await answers()).toEqual(all("one"));
      expect(await lab.host("h2").shell("docker info")).toContain("io.containerd.snapshotter");
      expect(progress()).toMatch(/building for linux\/\w+[^]*COPY big[^]*stored; sent/);
      expect(await cluster.covey("images")).toMatch(
        /app@\w{12} .* MiB +linux\/\w+ +h1,h2,h3 +job 'show', service 'web'/,
      );
      for (const host of ["h1", "h2"])
        expect(await lab.host(host).shell("docker images --digests")).not.toContain("127.0.0.1");
    },
    slowMs,
  );

  it(
    "a second deploy and a touch give an empty plan",
    async () => {
      await run("touch", [join(folder, "index.html"), join(folder, "Dockerfile")]);
      expect(await project.plan()).toMatchObject({ code: 0 });
    },
    slowMs,
  );

  it(
    "a deploy that changes no file needs no Docker, and nor does a later job (basecamp/kamal#814, #1703)",
    async () => {
      project.environment["DOCKER_HOST"] = `unix://${project.dir}/no-docker`;
      more = (c, { Image }) =>
        void c.addJob("again", { image: Image.build(folder), command: ["cat", "/www/index.html"] });
      await deploy().finally(() => delete project.environment["DOCKER_HOST"]);
      expect(await cluster.covey("run", "again")).toContain("one");
      more = () => undefined;
      await deploy();
    },
    slowMs,
  );

  it(
    "after a change of one line the plan is short, and only that layer travels",
    async () => {
      save("index.html", "two");
      const plan = await attempt("terraform", ["plan", "-no-color"], {
        cwd: project.dir,
        env: { ...projectEnvironment(), ...project.environment },
      });
      const changes = plan.stdout.slice(
        plan.stdout.indexOf("  # covey_"),
        plan.stdout.indexOf("Plan:"),
      );
      expect(changes.split("\n").length).toBeLessThan(40);
      const before = sent();
      await deploy();
      process.stderr.write(`the whole apply sent ${sent() - before} bytes\n`);
      expect(progress()).toContain("stored; sent 1 KiB of");
      expect(sent() - before).toBeLessThan(mebibyte / 2);
      expect(await answers()).toEqual(all("two"));
    },
    slowMs,
  );

  it(
    "a file that the image never uses restarts nothing (aws/aws-cdk#30937)",
    async () => {
      const before = await running();
      save("NOTES.md", "unused");
      await deploy();
      expect((await running()).map(({ id }) => id)).toEqual(before.map(({ id }) => id));
    },
    slowMs,
  );

  it(
    "a failed build shows its last lines and changes nothing",
    async () => {
      const before = await images();
      dockerfile("RUN echo the cause is here && exit 3");
      const { code, text } = await cluster.deploy(program, without);
      expect([code, text]).toEqual([
        1,
        expect.stringMatching(/could not be built for linux.*the cause is here/),
      ]);
      expect(await images()).toEqual(before);
      dockerfile();
      expect(await project.plan()).toMatchObject({ code: 0 });
    },
    slowMs,
  );

  it(
    "an interrupted upload goes on at the next deploy",
    async () => {
      save("big", randomBytes(24 * mebibyte));
      save("index.html", "three");
      const master = lab.host((await json("status")).master?.name ?? "");
      master.slow(40);
      const before = sent();
      const apply = project.start("apply", "-auto-approve");
      await waitFor(
        "half of the layer to be sent",
        patience,
        () => sent() - before > 14 * mebibyte,
      );
      apply.interrupt();
      expect((await apply.ended).code).toBe(1);
      lab.heal();
      const between = sent();
      await deploy();
      expect(progress()).toMatch(/layer 1 of 2 goes on after/);
      expect(sent() - between).toBeLessThan(18 * mebibyte);
      expect(await answers()).toEqual(all("three"));
    },
    slowMs,
  );

  it(
    "containerd's store builds with arguments and secrets, and a new secret builds nothing (aws/aws-cdk#15936)",
    async () => {
      const builder = lab.host("h4");
      const base = `${lab.state.registry}/${demoImage}`;
      await builder.shell(`docker pull ${base}`);
      const other = join(project.dir, "other");
      fs.mkdirSync(other);
      const lines = [
        `FROM ${base}`,
        "ARG WORD",
        'RUN --mount=type=secret,id=token echo "$WORD $(wc -c </run/secrets/token)" >/said',
      ];
      fs.writeFileSync(join(other, "Dockerfile"), lines.join("\r\n"));
      const socket = `unix:///proc/${builder.processes.first()}/root/run/docker.sock`;
      const withToken =
        (token: string): Program =>
        (c, { Image }) => {
          const image = Image.build(other, {
            builder: socket,
            args: { WORD: "a 'b'" },
            secrets: { token },
          });
          c.addJob("say", { image, command: ["cat", "/said"] });
        };
      more = withToken("12345");
      await deploy();
      expect(await cluster.covey("run", "say")).toContain("a 'b' 5");
      more = withToken("654321");
      await deploy();
      expect(progress()).not.toContain("building");
    },
    slowMs,
  );

  it(
    "an image for another processor is refused before any container starts",
    async () => {
      const foreign = join(project.dir, "foreign");
      fs.mkdirSync(foreign);
      fs.writeFileSync(
        join(foreign, "Dockerfile"),
        'FROM scratch\nCOPY Dockerfile /\nCMD ["/none"]\n',
      );
      more = (c, { Image }) =>
        void c.addService("foreign", {
          image: Image.build(foreign, { platforms: ["linux/s390x", "linux/ppc64le"] }),
        });
      const { text } = await cluster.deploy(program, without);
      more = () => undefined;
      expect(text).toMatch(
        /it is linux\/\w+, but foreign@\w+ is built for linux\/ppc64le and linux\/s390x/,
      );
      expect(progress()).toMatch(/service 'foreign' waits: .*is built for/);
      expect(await json("tasks", "foreign")).toEqual([]);
    },
    slowMs,
  );

  it(
    "after the death of the node that took the uploads, a new node runs the service without the folder",
    async () => {
      await deploy();
      const dead = (await json("status")).master?.name ?? "";
      await lab.host(dead).kill();
      fs.renameSync(folder, `${folder}.away`);
      without = [];
      cluster.write(program, without);
      const target = Object.keys(
        (
          JSON.parse(fs.readFileSync(join(project.dir, "main.tf.json"), "utf8")) as {
            resource: { covey_node: object };
          }
        ).resource.covey_node,
      ).find((key) => key.includes("h4"));
      expectDone(await project.apply(`-target=covey_node.${target}`, "-refresh=false"));
      await waitFor(
        "h4 to run the service",
        patience,
        async () => (await answers().catch((): Record<string, string> => ({})))["h4"] === "three",
      );
      await lab.boot(dead);
      await waitFor("all four to run it", patience, async () => (await running()).length === 4);
      expect(await project.plan()).toMatchObject({
        code: 0,
        text: expect.stringContaining("The folder of image 'app' is missing") as string,
      });
    },
    slowMs,
  );

  it(
    "a rollback to the first of three versions needs no copy of Docker's, and survives a damaged one",
    async () => {
      const history = await json("history", "web");
      const { version = "", image = "" } = history.at(-1) ?? {};
      for (const host of lab.hosts)
        await host.shell("docker container prune -f && docker image prune -af");
      for (const host of lab.hosts)
        expect(await host.shell("docker images --no-trunc")).not.toContain(image.slice(-64));
      await lab
        .host("h1")
        .shell(
          `for file in ${(await blobsOn("h1")).join(" ")}; do [ $(stat -c %s $file) -lt 8000000 ] || printf XXXX | dd of=$file bs=1 seek=99999 conv=notrunc; done`,
        );
      await cluster.covey("rollback", "web", "--to", version);
      const wanted = JSON.stringify(Object.values(all("one", ["h1", "h2", "h3", "h4"])));
      await waitFor(
        "the first version to answer",
        patience,
        async () => JSON.stringify(Object.values(await answers().catch(() => ({})))) === wanted,
      );
    },
    slowMs,
  );

  it(
    "an image whose copies are all lost is a problem, and the next deploy builds it again",
    async () => {
      fs.renameSync(`${folder}.away`, folder);
      for (const host of lab.hosts)
        await host.shell(`rm -f ${(await blobsOn(host.name)).join(" ")}`);
      await waitFor("the loss to be noticed", patience, async () =>
        (await cluster.covey("problems")).includes("no available node has all of app@"),
      );
      await deploy();
      expect(await answers()).toEqual(all("three", ["h1", "h2", "h3", "h4"]));
    },
    slowMs,
  );

  it(
    "a new revision builds without the cache (aws/aws-cdk#5733)",
    async () => {
      const builder = `unix:///proc/${lab.host("h4").processes.first()}/root/run/docker.sock`;
      save(
        "Dockerfile",
        `FROM ${lab.state.registry}/${demoImage}\nRUN head -c 8 /dev/urandom | md5sum >/www/index.html\n`,
      );
      options = { builder };
      await deploy();
      const { h1: before } = await answers();
      options = { builder, revision: "2" };
      await deploy();
      expect((await answers())["h1"]).not.toBe(before);
    },
    slowMs,
  );

  it(
    "a drained keeper gets a stand-in, which can then be destroyed",
    async () => {
      await cluster.covey("drain", "h1");
      const onH4 = async (): Promise<boolean> =>
        (await images()).some(
          ({ source, copies }) => source !== undefined && copies?.includes("h4"),
        );
      await waitFor("h4 to keep the images in place of h1", patience, onH4);
      await cluster.covey("undrain", "h1");
      without = ["h4"];
      await deploy();
      const [named] = (await images()).filter(({ source }) => source !== undefined);
      expect(named?.copies).toEqual(["h1", "h2", "h3"]);
    },
    slowMs,
  );

  it(
    "a destroy leaves no blob",
    async () => {
      expectDone(await project.destroy());
      for (const { name } of lab.hosts)
        expect(await lab.host(name).shell("find /var/lib -path '*covey*/images*'")).toBe("");
    },
    slowMs,
  );
});
