/** `covey reboot --update` of three hosts, with their real apt and dpkg, and packages that fail in three ways. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeWith } from "../../../agent/test/needs";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { PowerSwitch } from "../../../scripts/lab/power-switch";
import { demoImage } from "../../../scripts/paths";
import { waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";

jest.setTimeout(1_200_000);

const publishing = readFileSync(join(__dirname, "publish.sh"), "utf8");
const patience = { deadlineMs: 180_000, everyMs: 2000 };
const brokenRuntime = "/usr/local/sbin/runc";

describeWith("a lab", missingForLab, "three hosts with packages to upgrade", () => {
  const place = new LabCluster();
  const { lab } = place;
  const power = new PowerSwitch(lab);
  const covey = place.covey.with({ deadlineMs: 1_100_000 });
  let hosts: string[];

  const update = (maxWait = 300) =>
    covey.tries("reboot", "--update", "--yes", "--max-wait", String(maxWait));
  const onAll = (script: string) =>
    Promise.all(hosts.map(async (host) => (await lab.host(host).shell(script)).trim()));
  const versions = () => onAll("dpkg-query -W -f '${Version}' lab-tool");
  const rebootProblems = async () =>
    (await covey.json("problems")).filter(({ cause }) => cause === "self-test-reboot");

  async function publish(version: number, last = ""): Promise<void> {
    for (const host of lab.hosts)
      expect(await host.exec(["sh", "-c", publishing, "sh", `${version}`, last])).toMatchObject({
        code: 0,
        stderr: "",
      });
  }

  beforeAll(async () => {
    await place.up(3, [demoImage]);
    await power.start();
    const image = place.image(demoImage);
    const deployed = await place.deploy((cluster) => {
      const files = cluster.addVolume("files", { size: "64MiB" });
      cluster.addService("web", { image, port: 80, instances: 3 });
      cluster.addService("store", { image, port: 80, volumes: [files.at("/data")] });
    });
    expectDone(deployed);
    // In the order of their reboots.
    const nodes = await covey.json("nodes");
    hosts = nodes.toSorted((a, b) => +a.master - +b.master).map(({ name }) => name);
    await publish(1);
  });

  afterAll(() => power.stop().finally(() => place.down()));

  it("has a problem for a machine that waits for a reboot", async () => {
    expect(await rebootProblems()).toEqual([]);
    await lab.host("h1").shell("touch /run/reboot-required");
    await waitToPass("the problem", patience, async () => {
      expect(await rebootProblems()).toMatchObject([
        {
          name: "h1",
          severity: "warning",
          message: expect.stringContaining("covey reboot h1") as string,
        },
      ]);
    });
  });

  it("drains nothing while the source of packages does not answer", async () => {
    await publish(2);
    await onAll("mv /srv/mirror /srv/away");
    const before = await covey.json("tasks");
    const { code, stderr } = await update();
    await onAll("mv /srv/away /srv/mirror");
    expect([code, stderr]).toEqual([1, expect.stringMatching(/could not download.*not drained/s)]);
    expect((await covey.json("tasks")).map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  });

  it("reboots nothing after a failed installation", async () => {
    await publish(2, "[ -e /srv/mended ]");
    const { code, stderr } = await update();
    expect([code, stderr]).toEqual([1, expect.stringMatching(/could not install.*lab-tool/s)]);
    expect([await versions(), power.orders]).toEqual([["2", "1", "1"], []]);
    await waitToPass("the services", patience, async () => {
      expect((await covey.json("services")).map(({ phase }) => phase)).toEqual([
        "running",
        "running",
      ]);
    });
  });

  it("touches no second machine after an upgrade has broken Docker", async () => {
    await onAll("touch /srv/mended");
    await publish(3, `[ -e /srv/spared ] || ln -s /bin/false ${brokenRuntime}`);
    const { code, stderr } = await update(120);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/self-test.*No further machine/s)]);
    expect([await versions(), power.orders]).toEqual([["3", "1", "1"], [`${hosts[0]} reboot`]]);
  });

  it("goes on after the repair, installs beside no task, and keeps edited files", async () => {
    await onAll(`touch /srv/spared; rm -f ${brokenRuntime}`);
    expect(await update()).toMatchObject({ code: 0, stderr: "" });
    expect(power.orders.toSorted()).toEqual(["h1 reboot", "h2 reboot", "h3 reboot"]);
    expect(await versions()).toEqual(["3", "3", "3"]);
    expect(await onAll("cat /srv/tasks /etc/lab-tool.conf")).toEqual(
      hosts.map(() => "0\nmy own setting"),
    );
    expect(await rebootProblems()).toEqual([]);
  });
});
