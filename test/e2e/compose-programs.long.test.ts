/** Imported compose projects compile and plan, and Terraform gets their texts unchanged. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { importCompose } from "../../agent/src/compat/import/compose/import-compose";
import { processTerminal } from "../../agent/src/cli/terminal";
import { checkPrograms } from "./imported-programs";

jest.setTimeout(900_000);

const pieces = [
  "$",
  "$$",
  "${",
  "${x}",
  "$(a)",
  "%",
  "%{",
  "{",
  "}",
  '"',
  "'",
  "`",
  "\\",
  "\n",
  " ",
  "a",
  "ü",
  "*/",
];
const anyText = fc.array(fc.constantFrom(...pieces), { minLength: 1 }).map((all) => all.join(""));
const password = "pa${s}s-w0rd";

it("keeps $, ${...} and quotes in variables, commands, labels, checks and configs", async () => {
  const texts = await fc.sample(anyText, { seed: 37, numRuns: 200 });
  const services = texts.map((text, index) => {
    const escaped = text.split("$").join("$$");
    const service = {
      image: "own:1",
      command: ["run", escaped],
      environment: { TEXT: escaped, AROUND: `${escaped}\${PASSWORD}${escaped}` },
      labels: { text: escaped },
      healthcheck: { test: ["CMD", "check", escaped] },
      configs: [`s${index}`],
    };
    return { name: `s${index}`, service, config: { content: escaped } };
  });
  const folder = mkdtempSync(join(tmpdir(), "covey-compose-"));
  try {
    const project = {
      name: "texts",
      services: Object.fromEntries(services.map(({ name, service }) => [name, service])),
      configs: Object.fromEntries(services.map(({ name, config }) => [name, config])),
    };
    writeFileSync(join(folder, "compose.yaml"), JSON.stringify(project));
    const terminal = { ...processTerminal, folder, env: { PASSWORD: password } };
    const { program, values } = importCompose([], {}, terminal);
    const toCheck = { name: "texts", program, folder, values: { texts_password: "pw" } };
    expect([...values]).toEqual([["texts_password", password]]);
    const [checked] = await checkPrograms([toCheck], { plan: true });
    expect(checked?.errors).toEqual([]);
    for (const [index, text] of texts.entries())
      expect(checked?.planned["covey_service"]?.[`texts-s${index}`]).toMatchObject({
        command: ["run", text],
        env: { TEXT: text },
        secrets: { AROUND: `${text}pw${text}` },
        labels: { text },
        readiness: { command: ["check", text] },
        files: [{ text }],
      });
  } finally {
    rmSync(folder, { recursive: true });
  }
});
