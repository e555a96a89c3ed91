import { type TerraformStack, TerraformVariable } from "cdktf";
import { synthesized } from "../../../test/synthesized";
import { Size } from "../../kit";
import type { PostgresProps } from "./postgres";

const backup = { repository: "/backups", password: "p" };

function declared(props: (stack: TerraformStack) => PostgresProps) {
  const warnings: unknown[] = [];
  const find = synthesized((cluster, stack) => {
    const { service } = cluster.addPostgres("db", props(stack));
    warnings.push(...service.node.metadata.map(({ data }): unknown => data));
  });
  return { service: find("service", "db"), volume: find("volume", "db"), warnings };
}

describe("addPostgres", () => {
  it("runs an image that a node builds, with time to pull it and a small reservation that is no limit", () => {
    const find = synthesized((cluster) => cluster.addPostgres("db"));
    expect(find("image", "db-postgres")).toMatchObject({ builder: "cluster" });
    expect(declared(() => ({})).service).toMatchObject({
      image: expect.stringMatching(/^\$\{covey_image\..*\.reference\}$/) as string,
      former_images: ["ghcr.io/zalando/spilo-18:4.1-p2"],
      timeouts: { create: "30m", update: "2h" },
      cpus: 0.25,
    });
    expect(declared(() => ({ cpus: 2 })).service["container"]).not.toHaveProperty("cpu_hard_limit");
  });

  it("asks nothing of a user's image before it changes to that", () => {
    const { service } = declared(() => ({ image: "own:1" }));
    expect(Object.keys(service).filter((name) => name.includes("image"))).toEqual(["image"]);
  });

  it("has as much shared memory as memory", () => {
    const { container } = declared(() => ({ memory: Size.gibibytes(8) })).service;
    expect(container).toMatchObject({ shm_mib: 8192 });
  });

  it("upgrades by a job of the deploy, between two backups", () => {
    const job = (props: PostgresProps) =>
      synthesized((cluster) => cluster.addPostgres("db", props))("job", "db-upgrade");
    expect(job({ upgradeTo: 18, backup })).toMatchObject({
      run_on_deploy: true,
      backs_up: [expect.stringContaining("covey_volume")],
    });
    expect(job({ upgradeTo: 18, undoUpgrade: true, backup })).toMatchObject({
      container: { entrypoint: ["sh", "/upgrade.sh", "undo", "18"] },
      backs_up: [expect.stringContaining("covey_volume")],
    });
    expect(job({ upgradeTo: 18 })).not.toHaveProperty("backs_up");
    expect(() => job({ version: 18 })).toThrow("the program has no job");
  });

  it("brings every file that its commands run or import, and no test", () => {
    const { service, volume } = declared(() => ({ backup }));
    const commands = JSON.stringify([
      service["container"],
      service["may_stop"],
      service["before_stop"],
      volume["backup"],
    ]);
    const run = [...commands.matchAll(/\/program\/[\w.]+/g)].map(([path]) => path);
    expect(run).toHaveLength(4);
    const files = [...run, "/program/rules.py"].map((path): unknown =>
      expect.objectContaining({ path }),
    );
    expect(service["files"]).toEqual(expect.arrayContaining(files));
    expect(JSON.stringify(service["files"])).not.toContain("_test.py");
    expect(Object.keys(service.secrets).sort()).toEqual(["members", "password"]);
  });

  it("makes each number of members a new version, also when only Terraform knows it", () => {
    expect(declared(() => ({ members: 2 })).service.env["MEMBERS"]).toBe("2");
    const { service } = declared((stack) => ({
      members: new TerraformVariable(stack, "members", { type: "number" }).numberValue,
    }));
    expect(service.env["MEMBERS"]).toBe("${var.members}");
  });

  it("archives with a backup unless pointInTime is false, and can always check a restored copy", () => {
    const plain = declared(() => ({ backup, pointInTime: false }));
    expect(plain.service.env).not.toHaveProperty("ARCHIVE_MIB");
    expect(plain.service.env["COVEY_CHECK_COPY"]).toContain("/program/check_copy.py");
    const archiving = declared(() => ({ backup }));
    expect(archiving.service.env["ARCHIVE_MIB"]).toBe("0");
    expect(archiving.volume["backup"]).toEqual({
      ...(plain.volume["backup"] as object),
      point_in_time: true,
    });
    const limited = declared(() => ({ backup, pointInTime: { archive: Size.gibibytes(2) } }));
    expect(limited.service.env["ARCHIVE_MIB"]).toBe("2048");
  });

  it("runs the user's check in place of its own, or with pointInTime after it", () => {
    const own = { ...backup, check: ["test", "-e", "/data/x"] };
    expect(declared(() => ({ backup: own, pointInTime: false })).volume["backup"]).toMatchObject({
      check: own.check,
    });
    const both = declared(() => ({ backup: own, pointInTime: true })).volume["backup"];
    expect(JSON.stringify(both)).toContain('"/program/current.py","test","-e","/data/x"]');
    const late = declared((stack) => ({
      backup: { ...backup, check: new TerraformVariable(stack, "check", {}).listValue },
      pointInTime: true,
    }));
    expect(JSON.stringify(late.volume["backup"])).toMatch(/concat\(.*current\.py.*var\.check/);
  });

  it("passes a drill's query as one word", () => {
    const drill = { query: "select 'a'; $(reboot)", database: "shop" };
    expect(declared(() => ({ backup: { ...backup, drill } })).volume["backup"]).toMatchObject({
      drill: { command: ["python3", "-B", "/program/query.py", "shop", drill.query] },
    });
  });

  it.each<[PostgresProps, string]>([
    [{ pointInTime: true }, "pointInTime needs backup"],
    [{ version: 16, upgradeTo: 18 }, "upgradeTo also applies to a new database; remove version"],
    [{ version: 16, undoUpgrade: true }, "undoUpgrade needs the upgradeTo that it undoes"],
    [{ upgradeTo: 18.1 }, "upgradeTo is 18.1, must be a whole number"],
    [
      { backup, pointInTime: true, parameters: { Archive_Command: "true" } },
      "the parameter Archive_Command conflicts with pointInTime",
    ],
    [{ backup: { ...backup, pointInTime: true } }, "backup.pointInTime does not make"],
    [{ backup: { ...backup, drill: { database: "shop" } } }, "backup.drill.database is 'shop'"],
    [{ backup: { ...backup, drill: { query: " " } } }, "backup.drill.query is empty"],
    [
      { backup: { ...backup, drill: { query: "select 1", command: ["true"] } } },
      "backup.drill has both",
    ],
  ])("refuses %j", (props, why) => {
    expect(() => declared(() => props)).toThrow(`PostgreSQL 'db': ${why}`);
  });

  it("leaves archiving to the user's parameters without pointInTime", () => {
    const { service } = declared(() => ({ backup, parameters: { archive_mode: "on" } }));
    expect(service.env).not.toHaveProperty("ARCHIVE_MIB");
    expect(service.env["PARAMETERS"]).toContain("archive_mode");
  });

  it("warns of each parameter that Patroni would drop", () => {
    const parameters = { port: "5433", MAX_CONNECTIONS: "20", max_wal_senders: "3", work_mem: "1" };
    expect(declared(() => ({ parameters })).warnings).toEqual([
      "PostgreSQL 'db': the parameter port = 5433 has no effect: set the prop 'port' instead",
      "PostgreSQL 'db': the parameter MAX_CONNECTIONS = 20 has no effect: Patroni needs 25 or more",
    ]);
  });
});
