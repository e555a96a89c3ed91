import { synthesized } from "../test/synthesized";
import { type Cluster, type ClusterProps, type DataVolumeProps, Host } from "./index";

const shared = { repository: "s3:host/bucket", password: "p", credentials: { KEY: "k" }, keep: 7 };
const own = { repository: "/own", password: "q" };

function volumeOf(props: Partial<DataVolumeProps>, backup: ClusterProps["backup"] = shared) {
  const declare = (cluster: Cluster) => cluster.addVolume("files", { size: "1GiB", ...props });
  return synthesized(declare, { backup })("volume", "files");
}

it("gives a volume a repository of its own below the cluster's, with drills", () => {
  expect(volumeOf({})["backup"]).toEqual({ ...shared, subfolder: "volume-files", drill: {} });
});

it("lets a volume change single settings, or name another repository", () => {
  const changed = volumeOf({ backup: { keep: 2, drill: false } })["backup"];
  expect(changed).toEqual({ ...shared, keep: 2, subfolder: "volume-files" });
  expect(volumeOf({ backup: own })["backup"]).toEqual({ ...own, drill: {} });
});

it("keeps a renamed volume in its former repository", () => {
  expect(volumeOf({ renamedFrom: "old" })["backup"]).toMatchObject({ subfolder: "volume-old" });
});

it.each([
  ["the volume", volumeOf({ backup: false })],
  ["the cluster", volumeOf({}, false)],
])("tells the plan that the data may be lost, if %s says so", (_, volume) => {
  expect([volume["backup"], volume["without_backup"]]).toEqual([undefined, true]);
});

it("restores from the repository into which the program backs the named volume up", () => {
  const find = synthesized(
    (cluster) => {
      cluster.addVolume("apart", { size: "1GiB", backup: own });
      for (const volume of ["apart", "gone"])
        cluster.addVolume(`of-${volume}`, { size: "1GiB", restoreFrom: { volume } });
      cluster.addVolume("same", { size: "1GiB", backup: own, restoreFrom: { backup: "1a2b3c4d" } });
    },
    { backup: shared },
  );
  const sourceOf = (name: string) => find("volume", name)["restore_from"];
  expect(sourceOf("of-apart")).toEqual({ ...own, volume: "apart" });
  expect(sourceOf("of-gone")).toMatchObject({ password: "p", subfolder: "volume-gone" });
  expect(sourceOf("same")).toEqual({ ...own, backup: "1a2b3c4d" });
});

it.each<[Partial<DataVolumeProps>, string]>([
  [{ backup: { every: "6h" } }, "backup names no repository, and the cluster has no backup"],
  [{ restoreFrom: {} }, "restoreFrom names no repository"],
  [{ backup: { repository: "/own" } }, "backup has a repository but no password"],
])("refuses %j in a cluster without a backup", (props, why) => {
  expect(() => volumeOf(props, false)).toThrow(why);
});

it("backs up each system that can be, also in a scope, and asks nothing for the others", () => {
  const volumes: string[] = [];
  const find = synthesized(
    (cluster) => {
      const zookeeper = cluster.addZooKeeper("zk");
      cluster.scope("stage").addPostgres("db");
      cluster.addValkey("cache");
      cluster.addRabbitMQ("bus");
      cluster.addHdfs("small");
      const storage = cluster.addHdfs("large", { zookeeper, portOffset: 100 });
      cluster.addYarn("yarn", { zookeeper, storage });
      cluster.addSpark("spark", { zookeeper });
      cluster.addStorm("storm", { zookeeper });
      cluster.addCeph("ceph").addBucket("files");
      for (const one of cluster.node.children)
        if (one.node.id.startsWith("volume-")) volumes.push(one.node.id.slice("volume-".length));
      for (const address of ["10.207.2.1", "10.207.3.1"])
        cluster.addNode(`at-${address.split(".")[2]}`, Host.local({ address }));
    },
    { backup: shared, trustedNetwork: true },
  );
  const saved = volumes.filter((name) => !find("volume", name)["without_backup"]);
  expect(saved).toEqual(["stage-db", "cache", "small-namenode"]);
  expect(find("volume", "stage-db")["backup"]).toMatchObject({ point_in_time: true, drill: {} });
  expect(JSON.stringify(find("volume", "cache")["backup"])).toContain("is-current");
});

describe("refreshFrom", () => {
  it("reads the repository of the named volume, and backs up into its own", () => {
    expect(volumeOf({ refreshFrom: { volume: "live", scrub: false } })).toMatchObject({
      backup: { subfolder: "volume-files" },
      refresh_from: { volume: "live", subfolder: "volume-live", without_scrub: true },
    });
  });

  it.each([
    [{ scrub: false }, "names this volume itself"],
    [{ volume: "files", scrub: false }, "names this volume itself"],
    [{ volume: "live", scrub: [] }, "has no scrub"],
    [{ volume: "live" }, "has no scrub"],
  ])("refuses %j", (refreshFrom, refusal) => {
    expect(() => volumeOf({ refreshFrom: refreshFrom as never })).toThrow(refusal);
  });

  it("of a system runs the scrub within the system's own command, also without one", () => {
    const scrubOf = (scrub: readonly string[] | false) => {
      const refreshFrom = { volume: "live", scrub };
      const declare = (cluster: Cluster) => cluster.addPostgres("db", { refreshFrom });
      return synthesized(declare, { backup: shared })("volume", "db")["refresh_from"];
    };
    const own = [
      "env",
      "PYTHONPATH=/program",
      "python3",
      "-B",
      "-c",
      expect.stringContaining("PURGE"),
    ] as unknown[];
    expect(scrubOf(["psql"])).toMatchObject({ scrub: [...own, "psql"] });
    expect(scrubOf(false)).toMatchObject({ scrub: own });
    expect(() => scrubOf([])).toThrow("has no scrub");
  });
});
