import { CommandLine } from "../../test/benches/command-line";
import { sha256 } from "../../test/fakes/principals";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.5");
});
beforeEach(() => line.start());
afterEach(() => line.close());

test("set makes a token, shown once, of which the cluster has the digest; token makes another", async () => {
  const { out } = await line.run(
    "principals",
    "set",
    "ann",
    "--may",
    "register=eng,ads",
    "--rate=9",
    "--command-image=debian:12",
  );
  const [, table, token = ""] =
    /^(.*)\n\nThe token, which is shown only now:\n(.{43})\n$/s.exec(out) ?? [];
  expect(table).toBe(
    [
      "PRINCIPAL  MAY               LIMITS  TOKENS  CERTIFICATES  RATE           COMMANDS IN",
      "ann        register=eng,ads  -       1       0             9/s, 100 wait  debian:12",
    ].join("\n"),
  );
  expect(line.fake.known).toMatchObject([{ name: "ann", tokens: [sha256(token)] }]);
  expect((await line.run("principals", "set", "ann", "--may", "read=/")).out).not.toContain(
    "token,",
  );
  expect(line.fake.known).toMatchObject([{ rights: { read: ["/"] }, tokens: [sha256(token)] }]);
  expect((await line.run("principals", "token", "ann")).out).toContain("The token");
  expect(line.fake.known[0]?.tokens).not.toContain(sha256(token));
});

test("a principal keeps its scopes, domains and quota when it gets a key", async () => {
  const said = [
    "--scopes=pr-*, staging",
    "--domains=*.preview.example.org",
    "--quota=cpus=4,memMiB=512",
  ];
  const { out } = await line.run("principals", "set", "ci", "--may=launch=services", ...said);
  expect(out).toContain("pr-* staging *.preview.example.org cpus=4,memMiB=512");
  await line.run("principals", "key", "ci");
  expect(line.fake.known[0]?.limits).toEqual({
    scopes: ["pr-*", "staging"],
    domains: ["*.preview.example.org"],
    quota: { cpus: 4, memMiB: 512 },
  });
});

test.each([
  [["set", "ann", "--quota", "cpus=1"], "add --scopes"],
  [["set", "ann", "--may", "fly=eng"], "must be one of read, register, launch"],
  [["set", "ann", "--certificate", "/none.pem"], "/none.pem cannot be read as a certificate"],
  [["token", "bob"], "there is no principal 'bob': create it with 'covey principals set bob'"],
])("%j is a mistake of the command line", async (words, why) => {
  const { code, error } = await line.run("principals", ...words);
  expect([code, error]).toEqual([2, expect.stringContaining(why)]);
});

test("remove lets one in no more", async () => {
  expect((await line.run("principals", "remove", "ann")).out).toBe(
    "ann is removed and can no longer connect\n",
  );
  expect(line.fake.calls).toEqual(["delete principal ann"]);
});
