import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith } from "../agent/test/needs";
import { checkPrograms } from "../scripts/program-checks/languages";
import { fromDebian } from "../scripts/program-checks/tools";
import { findProgram } from "../scripts/programs";
import { mayInstall } from "../scripts/setup-steps/debian-package";

const installWithinMs = 600_000;
const servlet = (body: string): string =>
  `public abstract class Login implements jakarta.servlet.Filter { ${body} }\n`;
const escript = "#!/usr/bin/env escript\n";

/** A file's name, a clean text, a faulty text, and the finding. Most faults are only warnings. */
const programs: readonly (readonly [string, string, string, RegExp])[] = [
  ["a.sh", '#!/bin/sh\necho "$1"\n', "#!/bin/sh\necho $1\n", /SC2086/],
  ["run", "#!/usr/bin/env bash\ncd / || exit\n", "#!/usr/bin/env bash\ncd /a\nls\n", /SC2164/],
  ["a.py", "print(1)\n", "print(unknown)\n", /F821/],
  ["format.py", "print(1)\n", "print( 1 )\n", /\+print\(1\)/],
  ["a.erl", `${escript}main(_) -> ok.\n`, `${escript}main(A) -> ok.\n`, /'A' is unused/],
  ["a.pl", "my $a; exit 1;\n", "my $b; my $b;\n", /masks earlier declaration/],
  ["a.awk", "BEGIN { exit 1 }\n", "BEGIN { unknown(1) }\n", /unknown never defined/],
  ["Login.java", servlet(""), servlet("java.util.List all;"), /rawtypes/],
];

const toolsProbe = (): string | undefined =>
  mayInstall() && findProgram("micromamba") !== undefined
    ? undefined
    : "installing the tools needs root, apt-get and micromamba";

describeWith("the checks' tools", toolsProbe, "the check of programs", () => {
  let folder: string;
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "covey-programs-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it.each(programs)(
    "passes a clean %s without running it, and fails a faulty one",
    async (name, clean, faulty, finding) => {
      expect(await checkPrograms([write(name, clean)])).toEqual([]);
      expect(readdirSync(folder)).toEqual([name]);
      expect(await checkPrograms([write(name, faulty)])).toEqual([expect.stringMatching(finding)]);
    },
    installWithinMs,
  );

  it("follows a script to the neighbour that it sources", async () => {
    write("common.sh", "greeting=hello\n");
    const script = write("a.sh", '#!/bin/sh\n. ./common.sh\necho "$greeting"\n');
    expect(await checkPrograms([script])).toEqual([]);
  });
});

it("says how to get a tool that it may not install", async () => {
  const path = jest.replaceProperty(process, "env", { PATH: "" });
  try {
    await expect(fromDebian("escript", "erlang-base")).rejects.toThrow(
      "escript is missing: install it (Debian: apt-get install erlang-base)",
    );
  } finally {
    path.restore();
  }
});
