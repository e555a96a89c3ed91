import { ControlError } from "../ports/control";
import { CommandLine } from "../../test/benches/command-line";

const address = "127.77.5.4";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at(address);
});
beforeEach(() => line.start());
afterEach(() => line.close());

describe("refused or unreachable: 1, and stderr says what to do", () => {
  test("the cluster refuses", async () => {
    line.fake.fails = new ControlError("not-found", "there is no service 'wbe'");
    const { code, out, error } = await line.run("why", "wbe");
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(error).toBe(`covey: ${line.env["COVEY_API"]} refused: there is no service 'wbe'\n`);
  });

  test("a wrong token", async () => {
    line.env["COVEY_TOKEN"] = "not-the-token-of-this";
    const { code, error } = await line.run("status");
    expect(code).toBe(1);
    expect(error).toMatch(/does not belong to this cluster.*Authorization: Bearer TOKEN/);
  });

  test("nobody is there", async () => {
    const { code, error } = await line.run("status", "--api", `https://${address}:1`);
    expect(code).toBe(1);
    expect(error).toMatch(/127\.77\.5\.4:1: connection refused.*Check that the agents run/);
  });

  test("the CA is another cluster's", async () => {
    const { code, error } = await line.run("status", "--ca-file", "/other-ca.pem");
    expect(code).toBe(1);
    expect(error).toContain("is the CA file this cluster's?");
  });

  test("--wait tries until there is a master", async () => {
    line.fake.isMaster = false;
    line.fake.knownMaster = undefined;
    const status = line.fake.status();
    line.fake.status = () => {
      // The first refusal makes this agent master, so the next request succeeds.
      line.fake.isMaster = true;
      return status;
    };
    expect((await line.run("nodes", "--wait", "60")).code).toBe(0);
    line.fake.isMaster = false;
    expect((await line.run("nodes")).error).toContain("knows no master");
  });
});

describe("a wrong command line: 2", () => {
  test.each([
    [["stauts"], /unknown command 'stauts'.*Did you mean status/s],
    [["why"], /missing required argument 'name'/],
    [["status", "--jsn"], /unknown option '--jsn'/],
    [["drain", "n1", "--deadline", "soon"], /must be a number and its unit, such as "30s"/],
    [["status", "--token-file", "/nowhere"], /token file '\/nowhere' cannot be read/],
    [["status", "--token-file", "/empty"], /token file '\/empty' is empty/],
    [["status", "--ca-file", "/empty"], /CA file '\/empty' is empty/],
    [["status", "--config", "/empty"], /configuration file '\/empty' is empty/],
    [["status", "--api", "127.0.0.1:7440"], /must be of the form https:\/\/ADDRESS:PORT/],
    [["status", "--config", "/ca.pem"], /\/ca.pem is not an agent configuration: it is not JSON/],
    [
      ["status", "--config", "/half.json"],
      /not an agent configuration: datacenter: must be a DNS label/,
    ],
  ])("%j", async (words, expected) => {
    const { code, out, error } = await line.run(...words);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(error).toMatch(expected);
  });

  test.each([
    ["COVEY_API", /no agent is named: give --api URL or COVEY_API/],
    ["COVEY_TOKEN", /no API token: give --token-file FILE/],
    ["COVEY_CA_FILE", /no CA certificate: give --ca-file FILE/],
  ])("without %s", async (variable, expected) => {
    line.env = Object.fromEntries(Object.entries(line.env).filter(([name]) => name !== variable));
    const { code, error } = await line.run("status");
    expect(code).toBe(2);
    expect(error).toMatch(expected);
  });
});
