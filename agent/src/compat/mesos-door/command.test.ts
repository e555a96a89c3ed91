import { CommandLine } from "../../../test/benches/command-line";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.13");
});
beforeEach(() => line.start());
afterEach(() => line.close());

describe("covey mesos-door is refused", () => {
  test.each([
    ["beyond this machine", ["--listen", "0.0.0.0:5050"], /--whoever-reaches-it-is-the-principal/],
    ["at a name", ["--listen", "localhost:5050"], /IPv4 address and a port/],
    ["with half a certificate", ["--cert-file", "/ca.pem"], /give both/],
    [
      "with what is no agent's address",
      ["--api", "http://10.0.0.1:7440"],
      /https:\/\/ADDRESS:PORT/,
    ],
    [
      "with a key that is none",
      ["--cert-file", "/ca.pem", "--key-file", "/ca.pem"],
      /covey: .+ cannot be used/,
    ],
  ])("%s", async (_what, options, words) => {
    const { code, error } = await line.run("mesos-door", ...options);
    expect(code).toBe(2);
    expect(error).toMatch(words);
  });
});
