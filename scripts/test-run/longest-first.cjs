/**
 * jest's sequencer for `npm test`. Without the times of an earlier run, as in CI, jest starts the
 * largest files first, and a short file that takes minutes would run alone at the end.
 */
const { statSync } = require("node:fs");
const { relative } = require("node:path");

/** Beginnings of the paths of the files that take longest. */
const longest = [
  "agent/test/simulation/",
  "test/e2e/shared-node.test.ts",
  "test/e2e/shop.test.ts",
  "test/e2e/own-project.test.ts",
  "test/e2e/upgrade.test.ts",
  "test/e2e/hosts.test.ts",
  "test/e2e/load-balancer-updates.test.ts",
  "test/e2e/postgres-recovery.test.ts",
  "test/e2e/postgres-upgrade.test.ts",
  "agent/test/docker/backup-scripts.test.ts",
  "provider/test/resources/retire.test.ts",
  "provider/test/resources/plan-digest.test.ts",
  "agent/test/volumes/copies.test.ts",
  "test/e2e/",
  "agent/test/consul/",
  "agent/test/docker/",
];

function rankOf({ path, context }) {
  const name = relative(context.config.rootDir, path);
  const rank = longest.findIndex((start) => name.startsWith(start));
  return rank < 0 ? longest.length : rank;
}

module.exports = class LongestFirst {
  sort(tests) {
    const size = ({ path }) => statSync(path).size;
    return tests.toSorted((a, b) => rankOf(a) - rankOf(b) || size(b) - size(a));
  }

  /** Keeps nothing, so that each run has the same order. */
  cacheResults() {}
};
