/** The program that `covey init` of the last release writes, with a database, moves up under requests. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { compileFunction } from "node:vm";
import * as today from "@covey/constructs";
import * as cdktf from "cdktf";
import ts from "typescript";
import { version } from "../../agent/src/contract/index";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensureOldPostgresImage } from "../../scripts/images/postgres-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { lastRelease, releasedConstructs, releasedVersion } from "../../scripts/released";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";
import { ask } from "./traffic";
import { underLoad } from "./upgrade-load";
import { RowWriter } from "./upgrade-rows";

jest.setTimeout(1_200_000);

const domain = "shop.example.test";
const patience = { deadlineMs: 180_000, everyMs: 500 };
const home = mkdtempSync(join(tmpdir(), "covey-upgrade-init-"));
const place = new LabCluster();
const { lab, project } = place;
project.deadlineMs = 900_000;
let [program, root] = ["", ""];
let rows: RowWriter;

/** Runs the release's own command line as a user whose key opens the hosts. Returns main.ts. */
async function init(): Promise<string> {
  const { hosts, keyFile } = lab.state;
  const [folder, known] = [join(home, "lab"), join(home, ".ssh/known_hosts")];
  for (const name of ["lab", ".ssh", "bin"]) mkdirSync(join(home, name));
  writeFileSync(known, hosts.map(({ address, hostKey }) => `${address} ${hostKey}\n`).join(""));
  writeFileSync(
    join(home, ".ssh/config"),
    `IdentityFile ${keyFile}\nUserKnownHostsFile ${known}\n`,
  );
  symlinkSync(join(__dirname, "ssh-of-home.sh"), join(home, "bin/ssh"));
  const PATH = [join(home, "bin"), process.env["PATH"]].join(delimiter);
  const { agent } = await releasedVersion(lastRelease);
  const logins = hosts.map(({ address }) => `root@${address}`);
  const options = ["--no-install", "--engine", "cdktf", "--domain", domain];
  await run(process.execPath, [agent, "init", ...options, ...logins], {
    cwd: folder,
    env: { PATH, HOME: home },
  });
  return readFileSync(join(folder, "main.ts"), "utf8");
}

/** The lab forces its keys, its images and its authority. The user adds a database. */
function edited(text: string, directory: string, postgres: string): string {
  const { hosts, keyFile: privateKeyFile } = lab.state;
  const json = JSON.stringify;
  const db = { image: postgres, password: rows.password, size: "512MiB" };
  const edits = [
    ...hosts.map(({ address, hostKey }) => [
      `"root@${address}"`,
      `"root@${address}", ${json({ privateKeyFile, hostKey })}`,
    ]),
    ['"nginx:stable"', json(place.image(demoImage))],
    ["everywhere: true,", `everywhere: true, image: ${json(place.image(haproxyImage))},`],
    ["https: { ", `https: { directory: ${json(directory)}, directoryCa: ${json(root)}, `],
    ["new App()", `new App({ outdir: ${json(join(home, "out"))} })`],
    ["app.synth();", `cluster.addPostgres("db", ${json(db)});\nexport { stack };`],
  ];
  // If one were missing, the test would ask the real authority or a real registry.
  expect(edits.filter(([old = ""]) => !text.includes(old))).toEqual([]);
  return edits.reduce((all, [old = "", next = ""]) => all.replace(old, () => next), text);
}

function synthesizeWith(covey: typeof today): void {
  const modules: Readonly<Record<string, unknown>> = { covey, cdktf };
  const exported: { stack?: cdktf.TerraformStack } = {};
  const code = ts.transpile(program, { module: ts.ModuleKind.CommonJS });
  const main = compileFunction(code, ["require", "exports"]) as (...given: unknown[]) => void;
  main((name: string) => modules[name], exported);
  const { resource } = JSON.parse(cdktf.Testing.synth(exported.stack!)) as {
    readonly resource: Record<string, unknown>;
  };
  project.write(resource);
}

/** The program has the load balancer on every node. */
const listeners = () =>
  Object.fromEntries(
    lab.hosts.map(({ name, address: host }) => [
      name,
      { host, port: 443, tls: { servername: domain, ca: [root] } },
    ]),
  );

beforeAll(async () => {
  const postgres = await ensureOldPostgresImage(() => undefined);
  await Promise.all([ensureCaddy(), ensureHaproxyImage(() => undefined)]);
  await place.up(3, [demoImage, haproxyImage, postgres], lastRelease);
  const line = `${lab.host("h2").address} ${domain}`;
  for (const host of lab.hosts) await host.shell(`echo '${line}' >> /etc/hosts`);
  const authority = new AcmeServer(lab.host("h1"));
  root = await authority.start();
  rows = new RowWriter(place, postgres);
  program = edited(await init(), authority.directory, place.image(postgres));
  synthesizeWith(await releasedConstructs(lastRelease));
  expectDone(await project.apply());
  for (const one of Object.values(listeners())) await waitFor("HTTPS", patience, () => ask(one));
  await rows.start();
});

afterAll(async () => {
  await place.down();
  rmSync(home, { recursive: true, force: true });
});

it("is refused for the database's backup alone, and then no request fails on any node", async () => {
  await place.use();
  synthesizeWith(today);
  const said = await project.json<Record<string, string>>("plan");
  expect(said.filter((line) => line["@level"] === "error").map((line) => line["@message"])).toEqual(
    ["Error: Volume 'db' has no backup"],
  );
  program = program.replace("voters: 3", "backup: false, $&");
  synthesizeWith(today);
  // The firewall lets this machine ask no name server.
  const load = { listeners: listeners(), nodes: [], name: "" };
  const { lost } = await underLoad(load, async () => expectDone(await project.apply()));
  expect(lost).toEqual([]);
  expectDone(await project.plan());
});

it("has every row whose commit was confirmed, and takes more", async () => {
  expect(await rows.lost()).toEqual([]);
});

it("runs today's version, encrypted and without a problem", async () => {
  await waitToPass("the cluster", patience, async () => {
    const status = await place.covey.json("status");
    expect(status).toMatchObject({ version, encryption: { state: "encrypted" } });
    expect(await place.covey.json("problems")).toEqual([]);
  });
});
