/**
 * `covey import compose` and the real Docker Compose agree on image, command, environment, ports and
 * mounts: in the loader's model, and in the resources that Terraform plans for the program.
 * COVEY_COMPOSE_PROJECTS may name another folder, which has a project in each of its folders.
 */
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { importCompose } from "../../agent/src/compat/import/compose/import-compose";
import { diskFiles } from "../../agent/src/compat/import/compose/load/disk-files";
import { findComposeFiles } from "../../agent/src/compat/import/compose/load/find-files";
import { loadProject } from "../../agent/src/compat/import/compose/load/load";
import { processTerminal } from "../../agent/src/cli/terminal";
import { UsageError } from "../../agent/src/cli/usage-error";
import { type CheckedProgram, checkPrograms } from "./imported-programs";
import { type Difference, differences } from "./compose-agrees/differences";
import { factsOfConfig, factsOfModel } from "./compose-agrees/model-facts";
import { composeConfig, type Config, installCompose } from "./compose-agrees/real-compose";

jest.setTimeout(900_000);

const otherFolder = process.env["COVEY_COMPOSE_PROJECTS"];
const folder = resolve(otherFolder ?? join(__dirname, "compose-agrees/projects"));
const env = { HOME: "/home/nobody" };
const names = readdirSync(folder, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** Covey publishes a port with an address only if it is a fixed port of 127.0.0.1. Others get a TODO. */
const intended: Readonly<Record<string, readonly Difference[]>> = {
  ports: ["127.0.0.1::5000/tcp", "::1:6001:6001/tcp"].map((item) => ({
    service: "short",
    key: "ports",
    item,
  })),
};

/** A Swarm stack has a file of any name. */
function requestOf(name: string) {
  const cwd = join(folder, name);
  const isFound =
    findComposeFiles(cwd, diskFiles).length > 0 ||
    diskFiles.read(join(cwd, ".env"))?.includes("COMPOSE_FILE=") === true;
  return {
    cwd,
    env,
    files: isFound ? [] : readdirSync(cwd).filter((file) => /\.ya?ml$/.test(file)),
  };
}

const configs = new Map<string, Config>();
const imports = new Map<
  string,
  { summary: readonly string[]; checked: CheckedProgram | undefined }
>();
const counts = { projects: names.length, acceptedByCompose: 0, equal: 0, differAsReported: 0 };

/** Compose's `config` accepts some projects that cannot run, such as one with the image `app:`. */
const refusals = new Map<string, string>();

function programOf(name: string) {
  const { cwd, files } = requestOf(name);
  try {
    const terminal = { ...processTerminal, env, folder: cwd };
    const { program, summary, values } = importCompose(files, {}, terminal);
    return [{ name, folder: cwd, program, summary, values: Object.fromEntries(values) }];
  } catch (error) {
    if (otherFolder === undefined || !(error instanceof UsageError)) throw error;
    refusals.set(name, error.message);
    return [];
  }
}

beforeAll(async () => {
  const compose = await installCompose();
  for (const name of names) {
    const config = await composeConfig(compose, requestOf(name));
    if (typeof config !== "string") configs.set(name, config);
    else if (otherFolder === undefined) throw new Error(`Compose refuses ${name}: ${config}`);
  }
  counts.acceptedByCompose = configs.size;
  const programs = [...configs.keys()].flatMap(programOf);
  const checked = await checkPrograms(programs, { plan: true });
  for (const [index, { name, summary }] of programs.entries())
    imports.set(name, { summary, checked: checked[index] });
});

afterAll(() => {
  process.stderr.write(`compose-agrees: ${JSON.stringify(counts)}\n`);
  for (const [name, why] of refusals) process.stderr.write(`the import refuses ${name}: ${why}\n`);
});

function isReported({ service, key, item }: Difference, summary: readonly string[]): boolean {
  const word = key === "ports" ? key : item;
  return (
    word !== "" &&
    summary.some((line) => line.split(/[:,]? /).includes(service) && line.includes(word))
  );
}

test("Compose accepts at least ten of the projects", () => {
  expect(configs.size).toBeGreaterThanOrEqual(10);
});

test("the loader reads each project as Compose does", () => {
  const each = (facts: (name: string, config: Config) => object) =>
    Object.fromEntries([...configs].map(([name, config]) => [name, facts(name, config)]));
  expect(each((name) => factsOfModel(loadProject(requestOf(name), diskFiles)))).toEqual(
    each((_, config) => factsOfConfig(config)),
  );
});

test("each planned program runs what Compose would run, or its summary names the difference", () => {
  const faults: unknown[] = [];
  for (const [name, config] of configs) {
    if (refusals.has(name)) continue;
    const { summary = [], checked } = imports.get(name) ?? {};
    if (checked?.errors.length !== 0) {
      faults.push({ name, errors: checked?.errors });
      continue;
    }
    const found = differences(config, checked.planned);
    const silent = found.filter((one) => !isReported(one, summary));
    faults.push(...silent.map((one) => ({ name, ...one })));
    if (silent.length === 0) counts[found.length === 0 ? "equal" : "differAsReported"]++;
    if (otherFolder === undefined)
      expect({ name, found }).toEqual({ name, found: intended[name] ?? [] });
  }
  expect(faults).toEqual([]);
});
