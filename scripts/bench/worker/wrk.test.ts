import { readRequests, readSpeed } from "./wrk";

const head = `Running 60m test @ http://127.0.0.1:8080/
  1 threads and 8 connections
  Thread Stats   Avg      Stdev     Max   +/- Stdev
    Latency     1.01ms    2.03ms  41.32ms   95.59%
  18778 requests in 33.01s, 4.56MB read
`;

describe("what wrk prints", () => {
  it("counts every kind of failure", () => {
    const bad = `  Socket errors: connect 1, read 2, write 3, timeout 4
  Non-2xx or 3xx responses: 5
Requests/sec:    568.84`;
    expect(readRequests(`${head}Requests/sec:    568.84\n`)).toEqual({
      answered: 18778,
      failed: 0,
    });
    expect(readRequests(head + bad)).toEqual({ answered: 18778, failed: 15 });
  });

  it("has the rate, and the p99 in a unit of its choice, unless a request failed", () => {
    const printed = (p99: string) => `${head}     99%  ${p99}\nRequests/sec:    568.84\n`;
    expect(["750.00us", "4.20ms", "1.50s"].map((p99) => readSpeed(printed(p99)))).toEqual(
      [0.75, 4.2, 1500].map((p99Ms) => ({ perSecond: 568.84, p99Ms })),
    );
    const refused = `${printed("1ms")}  Non-2xx or 3xx responses: 5`;
    expect(() => readSpeed(refused)).toThrow("requests failed");
  });

  it("is an error where it has counted nothing", () => {
    expect(() => readRequests("unable to connect to 127.0.0.1:8080")).toThrow(/unable to connect/);
  });
});
