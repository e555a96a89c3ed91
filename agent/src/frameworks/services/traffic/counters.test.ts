import { compareTraffic, Traffic } from "../versions/canary-traffic";
import { Counters, readRows } from "./counters";

const rowsOf = (...lines: string[]) =>
  readRows(["# pxname,svname,stot,econ,eresp,wretr,hrsp_5xx,addr,", ...lines, ""].join("\n"));

describe("the figures of a load balancer", () => {
  it("are read by the names of their columns, without free slots", () => {
    const rows = rowsOf("web.http,web1,10,1,2,4,3,10.0.0.1:31000,", "web.http,web2,0,,,0,0,,");
    expect(rows).toMatchObject([
      { service: "web", server: "10.0.0.1:31000", requests: 10, errors: 10 },
    ]);
    expect(readRows("")).toEqual([]);
    expect(readRows("<html>\n10.0.0.1:31000\n</html>")).toEqual([]);
  });

  it("give each backend to its service, and leave the others out", () => {
    const rows = rowsOf(
      "shop.http.roundrobin,BACKEND,5",
      "shop.http2.source,BACKEND,2",
      "figures,BACKEND,9",
      "route-1,blog:10.0.0.1:31000,3,,,,,10.0.0.1:31000",
      "route-1,BACKEND,90",
      "route-2,BACKEND,7",
      "shop-admin.tcp.leastconn,BACKEND,1",
    );
    expect(
      rows.flatMap(({ service, server, requests }) => (server ? [] : `${service} ${requests}`)),
    ).toEqual(["shop 5", "shop 2", "blog 90", "shop-admin 1"]);
  });

  describe.each([
    ["rules", "shop.http.roundrobin", (at: number) => `shop-${at}`, []],
    [
      "domains",
      "route-1",
      (at: number) => `shop:10.0.0.${at}:80`,
      ["route-1,shop:none,0,,,,,127.0.0.1:1"],
    ],
  ])("behind %s", (_way, backend, nameOf, standIn) => {
    it.each([
      ["an instance that leaves and returns", [[1, 2], [1], [1], [1, 2], [1, 2]]],
      ["no ready instance", [[1], [], [], [1], [1]]],
    ])("show the true load with %s", (_what, shown) => {
      const counters = new Counters();
      const grown = shown.map((servers, second) => {
        const lines = servers.map((at) => `${backend},${nameOf(at)},108000,,,,,10.0.0.${at}:80`);
        const rows = rowsOf(
          ...(lines.length > 0 ? lines : standIn),
          `${backend},BACKEND,${216_000 + 60 * second}`,
        );
        return counters.take("front.1", rows, second * 1000).filter(({ requests }) => requests > 0);
      });
      const load = [{ server: undefined, requests: 60, errors: 0, tookMs: 1000 }];
      expect(grown).toEqual([[], load, load, load, load]);
    });
  });

  it("count anew for a backend that another service gets, and after a restart", () => {
    const counters = new Counters();
    const take = (service: string, total: number) =>
      counters
        .take(
          "front.1",
          rowsOf(`route-1,${service}:none,0,,,,,127.0.0.1:1`, `route-1,BACKEND,${total}`),
          0,
        )
        .flatMap(({ server, requests }) => (server ? [] : requests));
    expect([take("shop", 5), take("blog", 900), take("blog", 901), take("blog", 2)]).toEqual([
      [],
      [],
      [1],
      [],
    ]);
  });
});

describe("a canary's traffic", () => {
  const verdict = (fresh: [number, number], old: [number, number]): string | undefined => {
    const traffic = new Traffic();
    for (const [first, second] of [
      [0, 0],
      [1, 1],
    ] as const) {
      const part = ([requests, errors]: [number, number]) => ({
        requests: 100 + requests * first,
        errors: 50 + errors * second,
      });
      const idle = { service: "web", open: 0, short: 0 };
      traffic.take(
        "front.1",
        [
          { ...idle, slot: "web/1", server: "new", ...part(fresh) },
          { ...idle, slot: "web/2", server: "old", ...part(old) },
        ],
        first,
      );
    }
    return compareTraffic(traffic, new Set(["new"]), new Set(["old"]));
  };

  it("is compared with the old version's since both are watched", () => {
    expect(verdict([20, 10], [100, 1])).toBe(
      "10 of 20 requests to the canary failed, and 1 of 100 to the old version",
    );
    expect(verdict([20, 4], [100, 0])).toBeUndefined();
    expect(verdict([1000, 15], [1000, 0])).toBeUndefined();
    expect(verdict([100, 40], [100, 30])).toBeUndefined();
  });
});
