import { nextToStop } from "./stop-order";

/** `uses` in the form `web>db`. A name with a star keeps data. */
function rounds(names: string, uses: string): string[] {
  const all = names.split(" ");
  const plain = (name: string): string => name.replace("*", "");
  const edges = uses.split(" ").map((one) => one.split(">"));
  const dependence = {
    keepers: new Set(all.filter((one) => one.endsWith("*")).map(plain)),
    uses: new Map(
      all
        .map(plain)
        .map((name) => [name, edges.flatMap(([a, b]) => (a === name ? (b ?? []) : []))]),
    ),
  };
  const order: string[] = [];
  for (let running = all.map(plain); running.length > 0;) {
    const next = nextToStop(running, dependence);
    if (next.length === 0) throw new Error(`nothing stops of ${running.join(", ")}`);
    order.push(next.join("+"));
    running = running.filter((name) => !next.includes(name));
  }
  return order;
}

test.each([
  ["a chain", "db* web front", "front>web web>db", "front web db"],
  ["a user whose database is named only in its image", "db* app", "", "app db"],
  ["a helper without data", "cache db* web", "web>cache web>db", "web cache db"],
  ["services that use each other", "a b db*", "a>b b>a b>db", "a+b db"],
  [
    "a database on Ceph, whose disks and metadata servers nobody names",
    "mon* osd* mds client volume* db*",
    "osd>mon mds>mon client>mon volume>client db>volume",
    "db volume mds+client osd mon",
  ],
  [
    "a client of HDFS, whose DataNodes nobody names",
    "zk* journal* name* data* app",
    "name>zk name>journal data>name data>journal app>name",
    "app data name zk+journal",
  ],
])("users stop before their storage: %s", (_, names, uses, order) => {
  expect(rounds(names, uses).join(" ")).toBe(order);
});
