import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { running, synthesized } from "../../../test/synthesized";
import { type Ceph, type CephProps, type Cluster, Constraint, Size } from "../../index";

const disks = { a: ["/dev/sdb", "/dev/sdc"], b: ["/dev/sdb"], c: ["/dev/sdb"], d: [] };
const outside = { monitors: ["10.0.0.1:6789"], user: "client.covey", key: `AQ${"A".repeat(36)}==` };

function withCeph(
  props: CephProps = {},
  more: (ceph: Ceph, cluster: Cluster) => unknown = () => 0,
) {
  return synthesized((cluster) => void more(cluster.addCeph("store", props), cluster));
}

describe("Ceph", () => {
  it("deploys a volume after the service that mounts it, on that service's nodes", () => {
    const clientConstraints = [Constraint.like("zone", "a")];
    const find = withCeph({ clientConstraints }, (storage, cluster) =>
      cluster.addVolume("site", { storage, size: Size.gibibytes(1) }),
    );
    expect(find("volume", "site")).toMatchObject({
      storage: expect.stringMatching(/^\$\{covey_service\..*store-client.*\.name\}$/) as string,
      constraints: find("service", "store-client")["constraints"],
    });
    expect(find("service", "store-client").env["CEPH_USER"]).toBe("volumes");
    expect(find("service", "store").depends_on.join()).toMatch(/store-mgr.*store-mds/);
  });

  it("gives each node only its own devices, and changes one node after the other", () => {
    const find = withCeph({ disks });
    expect(find("service", "store-osd-a")).toMatchObject({
      container: { devices: disks.a },
      memory_mib: 4096,
    });
    expect(find("service", "store-osd-c").depends_on.join()).toContain("store-osd-b");
    expect(JSON.parse(find("service", "store-coordinator").env["LAYOUT"] ?? "")).toMatchObject({
      slots: ["a:/dev/sdb", "a:/dev/sdc", "b:/dev/sdb", "c:/dev/sdb"],
      osdHosts: expect.arrayContaining(["store-osd-d--at-0.service.consul"]) as string[],
    });
  });

  it("restarts only the coordinators and one node's OSDs for another disk", () => {
    const [before, after] = [
      withCeph({ disks }),
      withCeph({ disks: { ...disks, b: ["/dev/sdd"] } }),
    ];
    for (const part of ["", "-client", "-mon", "-mgr", "-mds", "-osd-a", "-osd-c"])
      expect(after("service", `store${part}`)).toEqual(before("service", `store${part}`));
  });

  it("gives each bucket a key of its own, and keeps it out of a client's variables", () => {
    const find = withCeph({}, (ceph, cluster) => {
      const [bucket] = [ceph.addBucket("pictures"), ceph.addBucket("backups")];
      cluster.addService("app", {
        image: "app",
        env: bucket.clientEnv(),
        secrets: bucket.clientSecrets(),
      });
      expect(bucket.repository("site").repository).toMatch(/^s3:http:.*:7480\/pictures\/site$/);
    });
    expect(find("service", "store-s3").secrets["ceph-buckets"]).toMatch(
      /^backups .*\/backups:.*\npictures .*\/pictures:/,
    );
    expect(JSON.stringify(find("service", "app").env)).not.toContain("sha256");
  });

  it.each<[CephProps, string]>([
    [{ osds: 2 }, "osds is 2, must be a whole number from 3 to 32"],
    [{ disks: { ...disks, c: [] } }, "2 nodes have disks"],
    [{ disks: { ...disks, c: ["sdb"] } }, "the disks of node 'c' must be"],
    [{ disks: { ...disks, c: ["/dev/sdb", "/dev/sdb"] } }, "different devices"],
    [{ disks, osds: 3 }, "leave them out, or disks"],
    [{ monitors: 1 }, "monitors is 1, must be 3 or 5"],
    [{ size: Size.gibibytes(1) }, "size in MiB is 1024"],
    [{ osdMemory: Size.mebibytes(256) }, "osdMemory in MiB is 256"],
    [{ settings: { mon_host: "x" } }, "which Covey sets"],
    [{ settings: { "osd max backfills": "2" } }, "write it as in osd_max_backfills"],
    [{ settings: { debug_ms: "1\n[mon]" } }, "must not hold a line break"],
  ])("refuses %j", (props, message) => {
    expect(() => withCeph(props)).toThrow(message);
  });

  it("warns of each node whose disks may get other names", () => {
    let warnings: unknown[] = [];
    withCeph({ disks: { ...disks, b: ["/dev/disk/by-id/wwn-1"] } }, ({ service }) => {
      warnings = service.node.metadata.map(({ data }): unknown => data);
    });
    expect(warnings).toEqual([
      expect.stringContaining("node 'a', /dev/sdb, /dev/sdc may become another disk"),
      expect.stringContaining("node 'c', /dev/sdb may"),
    ]);
  });

  it("reports old keys unless they are allowed", () => {
    const [warning, quiet] = [{}, { allowOldKeys: true }].map((one) =>
      withCeph(one)("service", "store"),
    );
    expect(JSON.stringify(warning?.["problems"])).toContain('"keys"');
    expect(JSON.stringify(quiet?.["problems"])).not.toContain('"keys"');
  });

  it("gives each container all modules of the program that it imports", () => {
    const find = withCeph({}, (ceph) => ceph.addBucket("backups"));
    const folder = join(__dirname, "program");
    const isOwn = (file: string): boolean => existsSync(join(folder, file));
    const importsOf = (file: string): string[] =>
      [...readFileSync(join(folder, file), "utf8").matchAll(/^(?:import|from) (\w+)/gm)]
        .map(([, name = ""]) => `${name}.py`)
        .filter(isOwn);
    for (const part of ["", "-client", "-mon", "-mgr", "-osd", "-mds", "-s3"]) {
      const files = JSON.stringify(find("service", `store${part}`)["files"]);
      const given = [...files.matchAll(/"\/program\/(\w+)(?:\.py)?"/g)].map(
        ([, one = ""]) => `${one}.py`,
      );
      expect(given).toContain("common.py");
      expect(given).toEqual(expect.arrayContaining(given.filter(isOwn).flatMap(importsOf)));
    }
  });

  it("refuses disks on a node that the cluster does not have", () => {
    let errors: string[] = [];
    withCeph({ disks }, (ceph) => (errors = ceph.service.node.validate()));
    expect(errors).toContainEqual(expect.stringContaining("disks names the node 'b'"));
  });

  it.each(["A", "ab", "a_b", "-ab"])("refuses the bucket '%s'", (name) => {
    expect(() => withCeph({}, (ceph) => ceph.addBucket(name))).toThrow("3 to 63 of a-z");
  });

  it("synthesizes what is pinned here: a change restarts daemons, and needs a changeset", () => {
    const find = withCeph({}, (ceph) => ceph.addBucket("backups"));
    const digests = ["", "-client", "-coordinator", "-mon", "-mgr", "-osd", "-mds", "-s3"].map(
      (part) => {
        const hash = createHash("sha256").update(
          JSON.stringify(running(find("service", `store${part}`))),
        );
        return `store${part} ${hash.digest("hex").slice(0, 12)}`;
      },
    );
    expect(digests).toEqual([
      "store eff3e2e62c42",
      "store-client 466c9a5c53a6",
      "store-coordinator d96b2afca63c",
      "store-mon fb67d33fb10e",
      "store-mgr 8878d542fc26",
      "store-osd 9958d37161e5",
      "store-mds ca48c5b37089",
      "store-s3 efbfff74a412",
    ]);
  });
});

describe("a Ceph that the user runs", () => {
  it("needs only the two services that use it", () => {
    const find = synthesized((cluster) => cluster.addExternalCeph("theirs", outside));
    expect(find("service", "theirs-client")).toMatchObject({
      env: { CEPH_USER: "covey", CEPH_MONITORS: "10.0.0.1:6789" },
      secrets: { "ceph-key": outside.key },
    });
    expect(() => find("service", "theirs-mon")).toThrow();
  });

  it("takes a key of type aes256k", () => {
    const key = `Ag${"A".repeat(57)}=`;
    const find = synthesized((cluster) => cluster.addExternalCeph("theirs", { ...outside, key }));
    expect(find("service", "theirs").secrets).toEqual({ "ceph-key": key });
  });

  it.each<[object, string]>([
    [{ monitors: [] }, "monitors must list each"],
    [{ monitors: ["[v2:10.0.0.1:3300]"] }, "monitors must list each"],
    [{ key: "[client.covey]" }, "key must be what 'ceph auth get-key' prints"],
  ])("refuses %j", (props, message) => {
    expect(() =>
      synthesized((cluster) => cluster.addExternalCeph("theirs", { ...outside, ...props })),
    ).toThrow(message);
  });
});
