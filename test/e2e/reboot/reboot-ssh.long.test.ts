/** `covey reboot` and `covey shutdown` reach one host of a lab over SSH. The cluster's answers are scripted. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandLine } from "../../../agent/test/benches/command-line";
import { describeWith } from "../../../agent/test/needs";
import { sampleNode } from "../../../agent/test/samples/views";
import { Lab } from "../../../scripts/lab/lab";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { PowerSwitch } from "../../../scripts/lab/power-switch";

jest.setTimeout(300_000);

describeWith("a lab", missingForLab, "a machine over SSH", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-lab-"));
  const lab = new Lab(join(folder, "lab"));
  const power = new PowerSwitch(lab);
  let line: CommandLine;

  const covey = (...words: string[]) => line.run(...words, "--timeout", "30", "--max-wait", "150");

  beforeAll(async () => {
    line = await CommandLine.at("127.77.5.86");
    await line.start();
    await lab.up({ hosts: 1, diskMib: 2048 });
    await power.start();
    const { hosts, keyFile } = lab.state;
    const { address, hostKey } = hosts[0]!;
    const ssh = {
      host: address,
      port: 22,
      user: "root",
      private_key_file: keyFile,
      host_key: hostKey,
    };
    const node = { type: "covey_node", instances: [{ attributes: { id: "demo/n1", ssh } }] };
    const { resources } = JSON.parse(line.state("demo")) as { resources: object[] };
    line.files["/home/me/project/terraform.tfstate"] = JSON.stringify({
      resources: [...resources, node],
    });
    Object.assign(line.fake, {
      nodeViews: [sampleNode("n1")],
      serviceViews: [],
      members: () => [{ name: "n1", api: line.env["COVEY_API"] }],
      volumes: () => [],
      objections: () => Promise.resolve([]),
      shutdown: () => ({ nodes: ["n1"], stopping: [] }),
      putShutdown: () => Promise.resolve(),
    });
  });

  afterAll(async () => {
    await power.stop().finally(() => lab.down());
    await line.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it("is left alone without consent, or if it lacks a program", async () => {
    const unasked = await covey("shutdown");
    expect(unasked.code).toBe(2);
    expect(unasked.error).toContain("add --yes");
    await lab.host("h1").shell("mv /usr/sbin/poweroff /usr/sbin/poweroff.away");
    const { error } = await covey("shutdown", "--yes");
    await lab.host("h1").shell("mv /usr/sbin/poweroff.away /usr/sbin/poweroff");
    expect([error, power.orders]).toEqual([
      expect.stringContaining("'poweroff' is not installed"),
      [],
    ]);
  });

  it("is rebooted once, and keeps no mark", async () => {
    const out = "n1: draining\nn1: rebooting\nn1: booted\nrebooted n1\n";
    const ran = await covey("reboot", "--yes");
    expect({ ...ran, out: ran.out.replaceAll(/^waiting.*\n/gm, "") }).toEqual({
      code: 0,
      error: "",
      out,
    });
    expect(power.orders).toEqual(["h1 reboot"]);
    expect(await lab.host("h1").shell("ls /var/lib")).not.toContain("covey-reboot");
  });

  it("is switched off", async () => {
    expect(await covey("shutdown", "--yes")).toMatchObject({ code: 0, error: "" });
    expect(power.orders.at(-1)).toBe("h1 poweroff");
  });
});
