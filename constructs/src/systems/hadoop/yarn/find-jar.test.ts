import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { synthesized } from "../../../../test/synthesized";
import { defaultImageTable } from "../../default-images";

const examples = (version: string): string =>
  `/opt/hadoop/share/hadoop/mapreduce/hadoop-mapreduce-examples-${version}.jar`;
const versionOf = ({ image }: { readonly image: string }): string => image.replace(/.*:/, "");

function entrypointFor(jar: string): unknown {
  const find = synthesized(
    (cluster) => {
      const yarn = cluster.addYarn("yarn", { storage: cluster.addHdfs("data", {}) });
      cluster.addJob("pi", yarn.submit({ jar }));
    },
    { firewall: true },
  );
  return (find("job", "pi")["container"] as { entrypoint: unknown }).entrypoint;
}

it("looks for the jars of each former default image, and leaves other jobs as they were", () => {
  const { hadoop } = defaultImageTable;
  const former = (hadoop.former ?? []).map(versionOf);
  expect(former).toContain("3.4.2");
  for (const version of former)
    expect(entrypointFor(examples(version))).toEqual(["bash", "/program/find-jar.sh"]);
  for (const jar of [examples(versionOf(hadoop)), "/app/count-3.4.2.jar"])
    expect(entrypointFor(jar)).toEqual(["bash", "/program/submit.sh"]);
});

it.each([
  { has: ["x-3.4.2.jar", "x-3.4.1.jar"], named: "x-3.4.2.jar", runs: "x-3.4.2.jar" },
  { has: ["x-3.4.3-tests.jar", "x-3.4.3.jar"], named: "x-3.4.2.jar", runs: "x-3.4.3.jar" },
  {
    has: ["x-3.4.3-tests.jar", "x-3.4.3.jar"],
    named: "x-3.4.2-tests.jar",
    runs: "x-3.4.3-tests.jar",
  },
  { has: ["x-core-3.4.3.jar"], named: "x-3.4.2.jar", runs: "x-3.4.2.jar" },
])("submits $runs for $named in an image with $has", ({ has, named, runs }) => {
  const folder = mkdtempSync(join(tmpdir(), "covey-jars-"));
  try {
    for (const name of has) writeFileSync(join(folder, name), "");
    copyFileSync(join(__dirname, "program/find-jar.sh"), join(folder, "find-jar.sh"));
    writeFileSync(join(folder, "submit.sh"), 'printf "%s|" "$@"');
    const words = [join(folder, "find-jar.sh"), join(folder, named), "pi", "a b"];
    const submitted = execFileSync("bash", words, { encoding: "utf8", stdio: "pipe" });
    expect(submitted).toBe(`${join(folder, runs)}|pi|a b|`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
