/** A cdktf project loses its state, and gets it back from each kind of copy while nothing restarts. */
import * as fs from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { describeWith } from "../../../agent/test/needs";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { Shop } from "./shop";

jest.setTimeout(600_000);

describeWith("a lab", missingForLab, "a lost state", () => {
  const shop = new Shop();
  const { covey } = shop;
  const file = join(shop.folder, "terraform.lab.tfstate.recovery");
  const [copy, backup] = [join(shop.safe, "my copy.txt"), join(shop.safe, "lab.backup")];
  const modeOf = (path: string): string => (fs.statSync(path).mode & 0o777).toString(8);
  const processes = async (): Promise<string[]> => {
    const tasks =
      "docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -qf label=covey.task) | grep -E '(web|db|front)\\.' | grep -v backup | sort";
    return (await shop.lab.host("h1").shell(`${tasks}; cat /var/lib/covey/lab/h1/*.pid`))
      .trim()
      .split("\n");
  };
  let [deployed, before] = ["", [""]];

  beforeAll(async () => {
    await shop.up(1);
    await shop.checkOut(["h1"]);
    deployed = await shop.runs("cdktf", "deploy", "--auto-approve");
    fs.copyFileSync(file, copy);
    shop.env["COVEY_BACKUP_PASSWORD"] = "sesame";
    await covey("backup");
    await covey("backup", backup);
    before = await processes();
  });
  afterAll(() => shop.down());

  it("is provided for by the first deploy, in a private file that git ignores", async () => {
    expect(deployed).toContain("Keep a copy of the recovery file");
    expect([shop.state, file].map(modeOf)).toEqual(["600", "600"]);
    expect(await shop.runs("git", "status", "--short")).not.toContain("tfstate.recovery");
  });

  it("makes a deploy refuse, and then comes back from the file with an empty plan", async () => {
    await shop.checkOut(["h1"]);
    const refused = await shop.tries("cdktf", "deploy", "--auto-approve");
    expect(refused.text).toContain("'covey recover-state --stack shop'");
    // Without the file only a node shows the loss, and Terraform has planned its cluster by then.
    expect(refused.text).toContain("but then encountered a problem");
    expect(refused.text.match(/covey_\w+(?=\S* \S+ will be created)/g)).toEqual(["covey_cluster"]);
    expect(refused.text).not.toContain("Creating...");
    expect(fs.existsSync(file)).toBe(false);
    const startedMs = Date.now();
    expect(await covey("recover-state", copy)).toContain("the plan is empty");
    process.stderr.write(`recover-state: ${Date.now() - startedMs} ms at load ${loadavg()[0]}\n`);
    expect(await shop.runs("cdktf", "diff")).toContain("No changes");
    expect(fs.readFileSync(file, "utf8")).toBe(fs.readFileSync(copy, "utf8"));
    const states = fs.readdirSync(shop.folder).filter((name) => name.includes("tfstate"));
    expect(states).toContain("terraform.shop.tfstate.backup");
    expect(states.filter((name) => modeOf(join(shop.folder, name)) !== "600")).toEqual([]);
  });

  it("comes back from a backup's file, and shows where the program is ahead", async () => {
    await shop.checkOut(["h1"], { isAhead: true });
    const changes = (await covey("recover-state", backup)).match(
      /(create|update|delete) covey_\w+/g,
    );
    expect(changes).toEqual([
      "create covey_image",
      "create covey_job",
      "update covey_role",
      "update covey_service",
    ]);
  });

  it("comes back from the repository, also after Ctrl-C", async () => {
    await shop.checkOut(["h1"]);
    await shop.interrupts("covey_node", "recover-state", copy);
    expect(await covey("recover-state", "--backup", "latest")).toContain("the plan is empty");
  });

  it("has restarted nothing, run no job again, and left no secret behind", async () => {
    expect(before.join()).toMatch(/db\..*front\..*web\./);
    expect(await processes()).toEqual(before);
    expect(await shop.runsOf("migrate")).toHaveLength(1);
    expect(shop.scratch()).toEqual([]);
  });

  it("is no reason to rebuild a living cluster", async () => {
    await shop.checkOut(["h1"]);
    const { text } = await shop.tries("covey", "rebuild", backup, "--yes");
    expect(text).toContain("Cluster 'lab' is alive");
    expect(await processes()).toEqual(before);
  });
});
