/** Presses Tab in real shells, which `script` gives a terminal. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith } from "../agent/test/needs";
import { agentBundle } from "../scripts/paths";
import { waitFor } from "../scripts/wait";

const shells = {
  bash: 'eval "$(covey completion bash)"',
  zsh: 'bindkey -e; eval "$(covey completion zsh)"',
  fish: "covey completion fish | source",
};

const lines = {
  "covey volu\trest\t": "covey volumes restore",
  "covey jobs --api https://a:1 pau\t": "covey jobs --api https://a:1 pause",
  "covey init --eng\t\t": "covey init --engine cdkt",
  "covey init --engine=c\t": "covey init --engine=cdkt",
  "covey import compose sho\t": "covey import compose shop.yaml",
  "~/covey undr\t": "HOME/covey undrain",
  "covey logs '$(touch ran)' --fol\t": "covey logs $(touch ran) --follow",
};

/** These keys go to the start and the end of the line in all three shells. */
const [start, end] = ["\x01", "\x05"];

for (const [shell, setUp] of Object.entries(shells)) {
  const probe = () => (spawnSync(shell, ["-c", ""]).error ? `install ${shell}` : undefined);
  describeWith(shell, probe, `completion in ${shell}`, () => {
    it("completes commands, options, their values and files, and runs nothing", async () => {
      const home = mkdtempSync(join(tmpdir(), "covey-completion-"));
      const file = (name: string) => join(home, name);
      symlinkSync(agentBundle, file("covey"));
      for (const name of ["shop.yaml", ".zshrc", "lines"]) writeFileSync(file(name), "");
      // Without this folder, fish reads all manual pages in the background.
      for (const base of [".local/share", ".cache"])
        mkdirSync(file(`${base}/fish/generated_completions`), { recursive: true });
      const env = { HOME: home, TERM: "vt100", PATH: `${home}:${process.env["PATH"] ?? ""}` };
      const terminal = spawn("script", ["-qc", shell, "/dev/null"], { cwd: home, env });
      const closed = once(terminal, "close");
      terminal.stdout.resume();
      const completed = () => readFileSync(file("lines"), "utf8").split("\n").slice(0, -1);
      try {
        terminal.stdin.write(`${setUp}\n`);
        for (const [index, [typed, whole]] of Object.entries(lines).entries()) {
          terminal.stdin.write(`${typed} ${start}echo ${end}>>lines\n`);
          const line = await waitFor(
            { what: `${shell} to run '${typed}'`, deadlineMs: 60_000 },
            () => Promise.resolve(completed()[index]),
          );
          expect(line.replace(home, "HOME")).toBe(whole);
        }
        expect(existsSync(file("ran"))).toBe(false);
      } finally {
        terminal.kill();
        await closed;
        rmSync(home, { recursive: true, maxRetries: 5 });
      }
    }, 300_000);
  });
}
