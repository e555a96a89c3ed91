/** Projects by what they need. `scripts/test-run/rounds.ts` says which command runs each. */
const notOurs = ["/node_modules/", "/dist/", "/cdktf.out/"];
const common = {
  rootDir: __dirname,
  testEnvironment: "<rootDir>/scripts/test-run/fast-environment.ts",
  // Not in the temporary folder, of which each run has its own.
  cacheDirectory: "<rootDir>/.covey/jest",
  transform: {
    "^.+\\.ts$|/node_modules/.+\\.js$": [
      "@swc/jest",
      { jsc: { target: "es2024", parser: { syntax: "typescript" } }, module: { type: "commonjs" } },
    ],
  },
  // These are ES modules, which jest requires only behind a flag of Node.js.
  transformIgnorePatterns: [
    "/node_modules/(?!(commander|fast-check|pure-rand|asn1js|@peculiar/[^/]+)/)",
  ],
  setupFiles: ["<rootDir>/scripts/test-run/without-token-stacks.ts"],
  setupFilesAfterEnv: [
    "<rootDir>/scripts/test-run/equal-buffers.ts",
    "<rootDir>/scripts/test-run/seeded.ts",
  ],
  moduleNameMapper: {
    "^@covey/agent/(client|contract)$": "<rootDir>/agent/src/$1/index.ts",
    "^@covey/agent/(archive|files|x509)$": "<rootDir>/agent/src/lib/$1/index.ts",
    "^@covey/provider/(plugin|plugin/testing)$": "<rootDir>/provider/src/$1/index.ts",
    "^@covey/constructs$": "<rootDir>/constructs/src/index.ts",
    // TypeScript wants this ending in an import().
    "^(\\./restore)\\.js$": "$1",
  },
  testPathIgnorePatterns: [...notOurs, "\\.long\\.test\\.ts$"],
  modulePathIgnorePatterns: ["/dist/", "/cdktf.out/", "<rootDir>/.covey/"],
};
const project = (displayName, testMatch, more = {}) => ({
  ...common,
  displayName,
  testMatch: testMatch.map((glob) => `<rootDir>/${glob}`),
  ...more,
});
/** Unit tests and simulations that `npm test` leaves out, so that it ends within 8 minutes. */
const slow = [
  "agent/src/compat/**/*.test.ts",
  "agent/test/simulation/broken-*-rules.test.ts",
  "agent/test/simulation/{alerts,dead-node-updates,images,jobs,member-stops,pool,service-histories,service-stories,shutdown,volumes}.test.ts",
];
const quickProject = (displayName, testMatch) => {
  const all = project(displayName, testMatch);
  return { ...all, testMatch: [...all.testMatch, ...slow.map((glob) => `!**/${glob}`)] };
};
/** Tests that make things outside of their process: Ctrl-C waits until they have removed them. */
const realProject = (displayName, testMatch, more = {}) =>
  project(displayName, testMatch, {
    testEnvironment: "<rootDir>/scripts/test-run/environment.ts",
    ...more,
  });

module.exports = {
  /** Ends a test that hangs. One that is merely slow, on a machine with other work, must pass. */
  testTimeout: 90_000,
  projects: [
    quickProject("unit", [
      "agent/src/**/*.test.ts",
      "provider/src/**/*.test.ts",
      "constructs/src/**/*.test.ts",
      "console/src/**/*.test.ts",
      "scripts/**/*.test.ts",
      "test/e2e/{bad-days,edits}/*.test.ts",
    ]),
    quickProject("simulation", ["agent/test/simulation/**/*.test.ts"]),
    project("slow", slow),
    // Needs no image but the demo's, which setup makes of busybox.
    realProject("demo", ["test/e2e/demo.test.ts"]),
    // With Terraform, Consul, protoc and rsync, but without containers.
    realProject("programs", [
      "agent/test/{consul,mesos,recovery,volumes}/**/*.test.ts",
      "provider/test/{plugin,release}/**/*.test.ts",
      "provider/test/*.test.ts",
      "constructs/test/**/*.test.ts",
      "test/{,deploy/}*.test.ts",
    ]),
    realProject("integration", [
      "agent/test/docker/**/*.test.ts",
      "provider/test/{connection,resources}/**/*.test.ts",
    ]),
    realProject("e2e", ["test/e2e/!(demo).test.ts"]),
    realProject("smoke", ["test/e2e/smoke/*.test.ts"]),
    // `npm run test:long` runs them.
    realProject("long", ["{agent,provider,constructs,test}/**/*.long.test.ts"], {
      testPathIgnorePatterns: notOurs,
    }),
  ],
};
