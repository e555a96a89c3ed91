import { compareTraffic, readServers, Traffic } from "./traffic";

const head = "# pxname,svname,stot,econ,eresp,wretr,hrsp_5xx,addr,";

describe("the figures of a load balancer", () => {
  it("are read by the names of their columns, servers only", () => {
    const csv = [
      head,
      "web,web1,10,1,2,4,3,10.0.0.1:31000,",
      "web,BACKEND,10,1,2,4,3,,",
      "web,web2,0,,,0,0,,",
      "",
    ].join("\n");
    expect(readServers(csv)).toEqual([
      { slot: "web/web1", server: "10.0.0.1:31000", requests: 10, errors: 10 },
    ]);
    expect(readServers("")).toEqual([]);
    expect(readServers("<html>\n10.0.0.1:31000\n</html>")).toEqual([]);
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
      traffic.take("front.1", [
        { slot: "web/1", server: "new", ...part(fresh) },
        { slot: "web/2", server: "old", ...part(old) },
      ]);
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
