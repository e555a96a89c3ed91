import { CommandLine } from "../../../test/benches/command-line";
import { sampleNode } from "../../../test/samples/views";
import { encodePrincipalKey } from "../../contract/principal-key";
import type { CheckResult } from "../../model/node/self-test";
import { processTerminal } from "../terminal";
import { checkTools } from "./own-machine";

const address = "127.77.5.173";
let line: CommandLine;
let checks: CheckResult[];
let aheadMs: number;

beforeAll(async () => {
  line = await CommandLine.at(address);
});
beforeEach(async () => {
  checks = [{ check: "dns", status: "ok", message: "it resolved a name" }];
  aheadMs = 0;
  await line.start({
    selfTest: {
      // The result comes with the second request.
      ask: ({ always }) =>
        Promise.resolve({ node: "n1", running: always, checks: always ? [] : checks }),
      callBack: () => Promise.resolve(undefined),
    },
  });
  const control = line.fake.control();
  const member = { name: "n1", address, status: "alive", incarnation: 1, voter: true } as const;
  line.fake.nodeViews = [];
  const view = control.agent.agent();
  control.agent.members = () => [{ ...member, api: line.env["COVEY_API"] }];
  control.agent.agent = () => ({ ...view, wallMs: Date.now() + aheadMs });
  line.fake.control = () => control;
});
afterEach(() => line.close());

test.each([
  ["ok", 0],
  ["skipped", 0],
  ["warning", 4],
  ["error", 3],
] as const)("a node's check that ends in '%s' gives the exit code %i", async (status, code) => {
  checks = [{ check: "dns", status, message: "a remedy" }];
  const shown = await line.run("doctor", "n1", "--json");
  expect(JSON.parse(shown.out)).toContainEqual({ node: "n1", ...checks[0] });
  expect(shown.code).toBe(code);
});

test("a principal who has no SSH key passes while the API answers directly", async () => {
  const { COVEY_API: api = "", COVEY_TOKEN: token = "" } = line.env;
  const { ca } = (JSON.parse(line.configuration()) as { tls: { ca: string } }).tls;
  const ssh = [{ host: address, port: 1, user: "ann", address }];
  const key = encodePrincipalKey({ cluster: "demo", endpoints: [api], ca, token, ssh });
  const control = line.fake.control();
  const members = control.agent.members();
  control.agent.members = () => members;
  line.env = { COVEY_ACCESS_KEY: key };
  const { code, out } = await line.run("doctor");
  expect(out).toMatch(/ssh +skipped .*ann@127.77.5.173/);
  expect(code).toBe(0);
});

test("a node that could not run its test does not pass", async () => {
  checks = [{ check: "start", status: "skipped", message: "no space left on device" }];
  const { code, out } = await line.run("doctor");
  expect([code, out]).toEqual([4, expect.stringMatching(/start +warning +no space left/)]);
});

test("a full disk fails, and the message names inodes too", async () => {
  line.fake.nodeViews = [{ ...sampleNode("n1"), fullDiskPercent: 100 }];
  const { code, out } = await line.run("doctor");
  expect([code, out]).toEqual([3, expect.stringMatching(/n1 +disk +error .*100 % full.*inodes/)]);
});

test("without a cluster it checks this machine", async () => {
  line.env = {};
  const { code, out } = await line.run("doctor");
  expect(out).toMatch(/this machine +node\.js +ok[^]*api +skipped +no cluster was found/);
  expect(code).toBe(0);
});

test("an API that does not answer is a failed check", async () => {
  line.env["COVEY_API"] = `https://${address}:1`;
  const { code, out } = await line.run("doctor");
  expect([code, out]).toEqual([3, expect.stringMatching(/api +error/)]);
});

test("an unknown node is refused with the names of all", async () => {
  expect(await line.run("doctor", "n9")).toMatchObject({
    code: 2,
    error: "covey: there is no node 'n9': the cluster has n1\n",
  });
});

test("status and doctor warn of a clock that differs", async () => {
  expect((await line.run("status")).error).toBe("");
  aheadMs = 8 * 86_400_000 + 60_000;
  const words = "this machine's clock is 8 d behind that of node";
  expect((await line.run("status")).error).toContain(words);
  expect((await line.run("doctor")).out).toContain(words);
});

test("old tools and a stopped Docker are named", () => {
  const outputOf = (program: string): string => {
    if (program === "terraform") return "Terraform v1.5.7\non darwin_arm64\n";
    throw Object.assign(new Error("exit 1"), { stderr: "Cannot connect to the Docker daemon" });
  };
  expect(checkTools({ ...processTerminal, env: {}, outputOf }, "20.9.0", true)).toMatchObject([
    { status: "error", message: "Node.js 20.9.0 is too old: install 26.0.0 or newer" },
    { status: "error", message: "Terraform 1.5.7 is too old: install 1.8.0 or newer" },
    { status: "warning", check: "docker" },
  ]);
});
