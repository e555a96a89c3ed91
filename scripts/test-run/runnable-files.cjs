/**
 * jest's filter for unit tests. It leaves out the files that need what this machine lacks, and names
 * them when jest ends. In CI it leaves out nothing, so those files fail.
 */
const { spawnSync } = require("node:child_process");
const { join } = require("node:path");
const process = require("node:process");

const root = join(__dirname, "../..");
const runs = (program, word) => () => spawnSync(program, [word]).status === 0;
const below = (folder, names) => names.split(" ").map((name) => `${folder}/src/${name}`);

/** `paths`: the beginnings of the paths of the test files. */
const needs = [
  {
    what: "Linux (addresses in 127.0.0.0/8, /proc and GNU's tools)",
    isThere: () => process.platform === "linux",
    paths: [
      ...below("agent", "adapters/ api/ cli/ compat/mesos compat/routes/ lib/files/"),
      ...below("agent", "frameworks/built-in"),
      ...below("constructs", "members/member-set systems/hadoop/installation"),
      ...below("constructs", "systems/spark/worker-health"),
      ...below("provider", "client/ connection/ resources/contacts resources/node/"),
      ...below("provider", "resources/load-balancer/config-parts"),
      "scripts/",
    ],
  },
  {
    what: "openssl on PATH",
    isThere: runs("openssl", "version"),
    paths: ["agent/src/adapters/acme/acme.test", "constructs/src/load-balancer.test"],
  },
  {
    what: "perl on PATH",
    isThere: runs("perl", "-v"),
    paths: ["constructs/src/systems/valkey/rules.test"],
  },
  {
    what: "python3 on PATH",
    isThere: runs("python3", "--version"),
    paths: ["agent/src/adapters/docker/artifacts/artifact-files.test"],
  },
];

module.exports = (files) => {
  let filtered = files;
  for (const { what, isThere, paths } of process.env.CI ? [] : needs) {
    const others = filtered.filter(
      (file) => !paths.some((one) => file.startsWith(join(root, one))),
    );
    const count = filtered.length - others.length;
    if (count === 0 || isThere()) continue;
    filtered = others;
    process.once("exit", () => {
      process.stderr.write(
        `test: SKIPPED ${count} file(s) that need ${what}: ${paths.join(", ")}\n`,
      );
    });
  }
  return { filtered };
};
