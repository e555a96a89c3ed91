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

/** Each has strict settings, the alias `cv`, and the function `deploy`, which Tab must not run. */
const strict = "set -u; IFS=$'\\n'; alias cv='covey volumes'; deploy() { touch ran; }";
const setUps = [
  ["bash", "", `${strict}; eval "$(covey completion bash)"; complete -F _covey cv deploy`],
  ["zsh", "", `bindkey -e; ${strict}; eval "$(covey completion zsh)"; compdef deploy=covey`],
  [
    "zsh",
    " from fpath",
    `bindkey -e; covey completion zsh >_covey; fpath+=~; autoload compinit; compinit -u; ${strict}; compdef deploy=covey`,
  ],
  [
    "fish",
    "",
    "covey completion fish | source; alias cv='covey volumes'; function deploy -w covey; touch ran; end",
  ],
] as const;

const left = "\x02";

const lines = {
  "covey volu\trest\t": "covey volumes restore",
  "covey jobs --api https://a:1 pau\t": "covey jobs --api https://a:1 pause",
  "covey init --eng\t\t": "covey init --engine cdkt",
  "covey init --engine=c\t": "covey init --engine=cdkt",
  "covey import compose sho\t": "covey import compose shop.yaml",
  "~/covey undr\t": "HOME/covey undrain",
  "covey logs '$(touch ran)' --fol\t": "covey logs $(touch ran) --follow",
  "covey status --ca-file=sho\t": "covey status --ca-file=shop.yaml",
  "covey jobs --ca-file 'a b' --config c\\ d pau\t": "covey jobs --ca-file a b --config c d pause",
  [`covey undr h1${left.repeat(3)}\t`]: "covey undrain h1",
  "cv rest\t": "cv restore",
  "deploy undr\t": "deploy undrain",
};

/** These keys go to the start and the end of the line in all three shells. */
const [start, end] = ["\x01", "\x05"];

for (const [shell, how, setUp] of setUps) {
  const probe = () => (spawnSync(shell, ["-c", ""]).error ? `install ${shell}` : undefined);
  describeWith(shell, probe, `completion in ${shell}${how}`, () => {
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
