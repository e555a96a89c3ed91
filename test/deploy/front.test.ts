/** `covey deploy`, `plan` and `destroy` with real Terraform and OpenTofu, on resources that need no cluster. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createProject } from "../../scripts/bench/cdktf-project";
import { run } from "../../scripts/command";
import { coveyCli } from "../../scripts/covey";
import { projectEnvironment } from "../../scripts/project-environment";
import { ensureTofu } from "../../scripts/setup-steps/terraform";
import { waitFor, waitToPass } from "../../scripts/wait";
import { HttpBackend } from "../e2e/http-backend";
import { PseudoTerminal } from "../e2e/pseudo-terminal";
import type { Wish } from "./stacks-program";

jest.setTimeout(600_000);

const patience = { deadlineMs: 240_000, everyMs: 50 };
/** It lasts until the test makes the file `go`, or removes the project. */
const slow = "touch begun; until [ -e go ] || [ ! -e begun ]; do sleep 0.1; done";

describe.each(["terraform", "tofu"])("with %s", (program) => {
  let [cwd, scratch] = ["", ""];
  let env: NodeJS.ProcessEnv = {};
  let backend: HttpBackend;
  const terminals: PseudoTerminal[] = [];
  const covey = coveyCli(() => ({
    cwd,
    env,
    deadlineMs: patience.deadlineMs,
    text: ({ stdout, stderr }) => stdout + stderr,
  }));
  const write = (name: string, text: string) => fs.writeFileSync(join(cwd, name), text);
  const wish = (values: Wish) => write("wish.json", JSON.stringify(values));
  const stored = (text = fs.readFileSync(join(cwd, "terraform.base.tfstate"), "utf8")) =>
    (JSON.parse(text) as { resources: { name: string; instances: object[] }[] }).resources;
  const begun = () =>
    waitFor({ what: "the command", ...patience }, () => fs.existsSync(join(cwd, "begun")));
  const cdktf = (...words: string[]) =>
    run("cdktf", words, { cwd, env: { ...projectEnvironment(), ...env }, ...patience });
  const inTerminal = (...words: string[]) => {
    terminals.push(new PseudoTerminal(words, env, cwd));
    return terminals.at(-1) as PseudoTerminal;
  };
  const inBackground = () =>
    spawn("covey", ["deploy", "--yes"], { cwd, env: { ...projectEnvironment(), ...env } });
  /** Saved plans hold secrets. */
  const leftPlans = () => fs.readdirSync(scratch).filter((name) => name.startsWith("covey-"));

  beforeEach(async () => {
    cwd = fs.mkdtempSync(join(tmpdir(), "covey-front-"));
    scratch = join(cwd, "tmp");
    fs.mkdirSync(scratch);
    createProject(cwd, join(__dirname, "stacks-program.ts"));
    env = {
      TMPDIR: scratch,
      ...(program === "tofu" && { TERRAFORM_BINARY_NAME: await ensureTofu() }),
    };
    backend = new HttpBackend();
    wish({});
  });
  afterEach(async () => {
    for (const one of terminals.splice(0)) await one.close();
    backend.server.close();
    fs.rmSync(cwd, { recursive: true, force: true });
  });

  it("takes turns with cdktf on one state, and tells CI by its exit codes", async () => {
    const settings = JSON.parse(fs.readFileSync(join(cwd, "cdktf.json"), "utf8")) as object;
    write("cdktf.json", JSON.stringify({ ...settings, context: { from: "cdktf.json" } }));
    expect(await covey.tries("plan", "--check")).toMatchObject({
      code: 3,
      stdout: "+ add terraform_data.one\n+ add output text\n\n1 to add.\n",
    });
    const unasked = await covey.tries("deploy");
    expect(unasked).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("add --yes") as string,
    });
    await cdktf("deploy", "--auto-approve");
    expect(await covey("deploy")).toBe('No changes.\ntext = "a"\n');

    wish({ text: "b" });
    expect(await covey("deploy", "--auto-approve")).toContain('  input.text: "a" -> "b"\n');
    expect(await cdktf("diff")).toContain("No changes");
    expect(await covey("plan", "--check")).toBe("No changes.\n");
    expect(await covey("destroy", "--yes")).toContain("- remove terraform_data.one\n");
    expect(stored()).toEqual([]);
    expect(await covey("destroy")).toMatch(/^Nothing to destroy: the state of stack 'base'/);
    expect(leftPlans()).toEqual([]);
  });

  it("asks for each stack in the order of their dependencies, and destroys them in reverse", async () => {
    wish({ withApp: true });
    expect((await covey.tries("deploy", "--yes")).stderr).toContain("several stacks: app, base");
    const early = await covey.tries("deploy", "app", "--yes");
    expect(early).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("'covey deploy base app'") as string,
    });

    const terminal = inTerminal("deploy", "base", "app");
    await terminal.shows(/Stack base[^]*Deploy this\? \[y\/N\]/);
    terminal.type("y\n");
    await terminal.shows(/Stack app[^]*add terraform_data.two[^]*Deploy this\?/);
    terminal.type("yes\n");
    expect(await terminal.exitCode).toBe(0);

    expect((await covey.tries("destroy", "base", "--yes")).stderr).toContain(
      "covey destroy base app",
    );
    expect(await covey("destroy", "base", "app", "--yes")).toMatch(/Stack app[^]*Stack base/);
    expect(stored()).toEqual([]);
  });

  it("takes variables from each source, and shows no secret", async () => {
    wish({ withVariables: true });
    expect((await covey.tries("deploy", "--yes")).stderr).toContain("TF_VAR_NAME=VALUE");
    env = { ...env, TF_VAR_word: "env", TF_VAR_password: "first-secret" };
    await covey("deploy", "--yes");
    write("terraform.tfvars", 'word = "file"\nof_another_stack = 1');
    expect(await covey("deploy", "--yes")).toContain('input.word: "env" -> "file"');
    write("more.tfvars", 'word = "given"\npassword = "second-secret"');
    const words = ["--var-file", "more.tfvars", "--var", "word=a=b", "--verbose"];
    const shown = await covey("deploy", "--yes", ...words);
    expect(shown).toContain('input.word: "file" -> "a=b"');
    expect(shown).toContain("triggers_replace.password: changed, but not shown");
    expect(shown).toContain("must be replaced");
    expect(shown).not.toMatch(/(first|second)-secret/);
  });

  it("gives a --var to the stacks that declare it, and refuses one that none declares", async () => {
    wish({ withVariables: true, withApp: true });
    const words = ["*", "--var", "word=a", "--var", "password=b"];
    await covey("deploy", "--yes", ...words);
    expect((await covey.tries("plan", ...words, "--var", "wrod=a")).stderr).toContain('"wrod"');
    expect(await covey("plan", ...words, "--var", "password=c")).toMatch(
      /a value that another stack reads[^]*Stack app[^]*It reads values of base/,
    );
  });

  it("applies nothing that another run of the program has written meanwhile", async () => {
    wish({ withApp: true, command: slow });
    const deploy = covey.tries("deploy", "*", "--yes");
    await begun();
    wish({ withApp: true, command: slow, text: "experiment" });
    await covey("plan", "base");
    write("go", "");
    const { code, stdout, stderr } = await deploy;
    expect([code, stderr]).toEqual([1, expect.stringContaining("another command has run")]);
    expect(stdout).not.toContain("experiment");
  });

  it("gives an ephemeral variable to the apply too", async () => {
    fs.rmSync(join(cwd, "cdktf.json"));
    const provisioner = 'provisioner "local-exec" { command = "touch ${var.name}" }';
    write(
      "main.tf",
      `variable "name" { ephemeral = true }\nresource "terraform_data" "a" {\n${provisioner}\n}`,
    );
    await covey("deploy", "--yes", "--var", "name=made");
    expect(fs.existsSync(join(cwd, "made"))).toBe(true);
  });

  it("applies only the plan that it has shown", async () => {
    await covey("deploy", "--yes");
    wish({ text: "shown" });
    const asking = async () => {
      const terminal = inTerminal("deploy");
      await terminal.shows(/Deploy this\?/);
      return terminal;
    };
    const first = await asking();
    first.type("\n");
    expect(await first.exitCode).toBe(1);

    const second = await asking();
    wish({ text: "later" });
    await covey("plan");
    second.type("y\n");
    expect(await second.exitCode).toBe(0);
    expect(JSON.stringify(stored())).toContain('"shown"');

    const third = await asking();
    wish({ text: "colleague" });
    await covey("deploy", "--yes");
    third.type("y\n");
    await third.shows(/another deploy has changed the state/);
    expect(await third.exitCode).toBe(1);
    expect(JSON.stringify(stored())).toContain('"colleague"');
  });

  it("deploys no former configuration if the program writes none, and reports a failed apply", async () => {
    await covey("plan");
    wish({ forgetsSynth: true });
    expect((await covey.tries("deploy", "--yes")).stderr).toContain("must end with app.synth()");
    wish({ command: "test -e mended" });
    const failed = await covey.tries("deploy", "--yes");
    expect(failed.code).toBe(1);
    expect(failed.stderr).toMatch(
      /Error: local-exec[^]*with terraform_data.slow[^]*the deploy has failed/,
    );
    write("mended", "");
    expect(await covey("deploy", "--yes")).toContain("! replace terraform_data.slow");
  });

  it("moves to a remote state by the printed command, and respects its lock", async () => {
    await covey("deploy", "--yes");
    wish({ backend: (await backend.settings()).address, text: "b" });
    const advised = async (pattern: RegExp, more = "") => {
      const [, command] = pattern.exec((await covey.tries("deploy", "--yes")).stderr) ?? [];
      await run("sh", ["-c", `${command}${more}`], {
        env: {
          ...projectEnvironment(),
          PATH: `${projectEnvironment()["PATH"]}:${join(await ensureTofu(), "..")}`,
        },
        ...patience,
      });
    };
    await advised(/move the state there, run '(.*?)'/, " -force-copy");
    backend.lock = JSON.stringify({ ID: "of-a-colleague" });
    expect(await covey("plan")).toContain("~ change terraform_data.one");
    await advised(/has locked the state.*first run '(.*)'/);
    await covey("deploy", "--yes");
    expect(backend).toMatchObject({
      lock: undefined,
      state: expect.stringContaining('"b"') as string,
    });
  });

  describe("in the middle of an apply", () => {
    const expectSaved = () => {
      expect(stored(backend.state).map(({ name }) => name)).toContain("one");
      expect(backend.lock).toBeUndefined();
    };
    beforeEach(async () => wish({ backend: (await backend.settings()).address, command: slow }));

    it("ends at Ctrl-C after the state is saved, also if npx repeats the signal", async () => {
      const terminal = inTerminal("deploy", "--yes");
      await begun();
      terminal.type("\x03");
      await terminal.signal("SIGINT");
      expect(await terminal.exitCode).toBe(130);
      expectSaved();
      expect(leftPlans()).toEqual([]);
      write("go", "");
      expect(await covey("deploy", "--yes")).toContain("Deployed.");
    });

    it.each([
      ["SIGTERM", 143],
      ["SIGHUP", 129],
    ] as const)("does the same at %s", async (signal, code) => {
      const child = inBackground();
      await begun();
      child.kill(signal);
      expect(await once(child, "exit")).toEqual([code, null]);
      expectSaved();
    });

    it("lets Terraform finish if the command is killed", async () => {
      const child = inBackground();
      await begun();
      child.kill("SIGKILL");
      await once(child, "exit");
      write("go", "");
      await waitToPass("the end of Terraform", patience, expectSaved);
      expect(await covey("plan")).toBe("No changes.\n");
    });
  });
});

it("runs a project of .tf files, names the line of an error, and deploys no module alone", async () => {
  const cwd = fs.mkdtempSync(join(tmpdir(), "covey-front-"));
  const covey = coveyCli({ cwd, deadlineMs: patience.deadlineMs });
  try {
    fs.writeFileSync(join(cwd, "main.tf"), '\nresource "terraform_data" "a" { inputs = 1 }');
    expect((await covey.tries("plan")).stderr).toContain("in main.tf, line 2");
    fs.writeFileSync(join(cwd, "main.tf"), 'resource "terraform_data" "a" { input = 1 }');
    expect(await covey("deploy", "--yes")).toContain("Deployed.");
    fs.mkdirSync(join(cwd, "part"));
    fs.copyFileSync(join(cwd, "main.tf"), join(cwd, "part/main.tf"));
    const inModule = await covey.with({ cwd: join(cwd, "part") }).tries("deploy", "--yes");
    expect(inModule.stderr).toContain(`may be a module of the project in ${cwd}`);
  } finally {
    fs.rmSync(cwd, { recursive: true });
  }
});

it("gives OpenTofu the variables that its modules and its encryption need", async () => {
  const cwd = fs.mkdtempSync(join(tmpdir(), "covey-front-"));
  const env = { TERRAFORM_BINARY_NAME: await ensureTofu() };
  const covey = coveyCli({ cwd, env, deadlineMs: patience.deadlineMs });
  try {
    fs.copyFileSync(join(__dirname, "encrypted.tofu"), join(cwd, "main.tf"));
    fs.mkdirSync(join(cwd, "part"));
    fs.writeFileSync(join(cwd, "part/main.tf"), 'resource "terraform_data" "a" {}');
    const words = ["--var", "part=part", "--var", "passphrase=sixteen-characters"];
    expect(await covey("deploy", "--yes", ...words)).toMatch(/add module.part[^]*part = "part"/);
  } finally {
    fs.rmSync(cwd, { recursive: true });
  }
});
