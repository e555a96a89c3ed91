import { Command } from "commander";
import { sampleService } from "../../test/samples/views";
import { serviceSpec } from "../../test/samples/specs";
import type { ApiClient, ServiceVersionView } from "../contract/index";
import { registerRollout, showRollout } from "./rollout";

const view = { ...sampleService(serviceSpec("web")), version: "v1" };

/** Runs a command, and returns its requests and its output. */
async function run(...words: string[]): Promise<{ asked: unknown[]; out: string }> {
  const said = { asked: [] as unknown[], out: "" };
  const answering =
    <T>(what: string, answer: T) =>
    (...asked: unknown[]): Promise<T> => {
      said.asked.push([what, ...asked]);
      return Promise.resolve(answer);
    };
  const client = {
    promoteService: answering("promote", view),
    killInstance: answering("kill", undefined),
    renewCertificate: answering("renew", view),
    rollbackService: answering("rollback", view),
    serviceHistory: answering("history", versions),
  } as unknown as ApiClient;
  const program = new Command();
  registerRollout(
    (name, text) => program.command(name).description(text),
    (command, question) =>
      command.action(async () => {
        const asked = question(command.args);
        const shown = asked.show(await asked.ask(client, {}));
        said.out += typeof shown === "string" ? shown : "";
      }),
  );
  await program.parseAsync(words, { from: "user" });
  return said;
}

const hourMs = 3_600_000;
const versions: ServiceVersionView[] = [
  {
    version: "v2",
    image: `covey.invalid/shop@sha256:${"3f".repeat(32)}`,
    atMs: Date.now() - 3 * hourMs,
    by: "ci",
    changed: ["image", "env.LEVEL"],
    state: "bad",
    note: "3 of its instances ended",
  },
  {
    version: "v1",
    image: "shop:1",
    atMs: Date.now() - 49 * hourMs,
    by: undefined,
    changed: [],
    state: "current",
  },
];

it("kills an instance of the service that its id names", async () => {
  const { asked } = await run("kill", "web.v1.a1");
  expect(asked).toEqual([["kill", "web", "web.v1.a1", {}]]);
});

it("promotes a canary", async () => {
  const { asked, out } = await run("promote", "web");
  expect(asked).toEqual([["promote", "web", {}]]);
  expect(out).toBe("the other instances of web follow to version v1\n");
});

it("asks for a new certificate", async () => {
  const { asked, out } = await run("renew", "web");
  expect(asked).toEqual([["renew", "web", {}]]);
  expect(out).toContain("'covey why web' shows the outcome");
});

it("goes back to the last good version, or to one of the history", async () => {
  const { asked, out } = await run("rollback", "web");
  expect(asked).toEqual([["rollback", "web", {}]]);
  expect(out).toMatch(/^web returns to version v1; the next plan of Terraform shows/);
  expect((await run("rollback", "web", "--to", "v0")).asked).toEqual([
    ["rollback", "web", { to: "v0" }],
  ]);
});

it("lists who put a version, when, and what changed", async () => {
  expect((await run("history", "web")).out).toBe(
    [
      "VERSION  PUT      BY  STATE    IMAGE              CHANGED           NOTE",
      "v2       3 h ago  ci  bad      shop@3f3f3f3f3f3f  image, env.LEVEL  3 of its instances ended",
      "v1       2 d ago  -   current  shop:1             -                 -",
      "",
    ].join("\n"),
  );
});

it("says why a version was rolled back", () => {
  const back = { from: "v2", why: "3 of its instances ended", atMs: Date.now() - 3 * hourMs };
  expect(showRollout(view)).toBe("");
  expect(showRollout({ ...view, rolledBack: { ...back, refusals: [], failures: [] } })).toBe(
    "\nversion v2 was rolled back 3 h ago: 3 of its instances ended\n",
  );
});

it("says how long a certificate is valid, or why there is none", () => {
  const domains = ["shop.example.org", "www.example.org"];
  const notAfterMs = Date.parse("2026-09-01");
  const valid = { domains, notAfterMs, problem: undefined, delivered: true };
  expect(showRollout({ ...view, certificate: valid })).toBe(
    "\ncertificate of shop.example.org and 1 more: valid until 2026-09-01T00:00:00Z\n",
  );
  expect(showRollout({ ...view, certificate: { ...valid, delivered: false } })).toContain(
    ": not served yet, valid until 2026-09-01",
  );
  const missing = {
    domains: ["shop.example.org"],
    notAfterMs: undefined,
    delivered: false,
    problem: "the domain does not lead here",
    nextMs: Date.now() + 2.5 * hourMs,
  };
  expect(showRollout({ ...view, certificate: missing })).toBe(
    "\ncertificate of shop.example.org: there is none yet: the domain does not lead here (next try in 2 h)\n",
  );
});
