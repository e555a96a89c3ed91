/** Turns the table in layers.cjs into rules; `npm run check` runs them. */
const { agentLayers, layers } = require("./layers.cjs");

const { readdirSync } = require("node:fs");
const { join } = require("node:path");

const escape = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
const isSource = (name) => /\.tsx?$/.test(name);
const packageFolders = {
  "@covey/agent/client": "agent/(src|dist)/client/",
  "@covey/agent/contract": "agent/(src|dist)/contract/",
  "@covey/agent/files": "agent/(src|dist)/lib/files/",
  "@covey/agent/x509": "agent/(src|dist)/lib/x509/",
  "@covey/agent/archive": "agent/(src|dist)/lib/archive/",
};

/** Rules of one row: what is neither this folder, nor in `may`, nor in `npm`, nor (where `node`) a builtin, is forbidden. */
function rulesOf(package_, folder, { may = [], npm = [], node = false }, all) {
  const isFile = isSource(folder);
  const own = `^${package_}/src/${
    folder === "*"
      ? `(?!${Object.keys(all)
          .filter((name) => name !== "*")
          .map(escape)
          .join("|")})`
      : escape(folder)
  }${isFile ? "$" : folder === "*" ? "" : "/"}`;
  const comment = `${package_}/src/${folder} may import: ${[...may, ...npm, ...(node ? ["node builtins"] : [])].join(", ") || "nothing"}. See layers.cjs; a rule in your way is a question to the design.`;
  const from = { path: own, pathNot: "\\.test\\.ts$" };
  const rule = (name, to) => ({
    name: `${package_}/${folder}: ${name}`,
    severity: "error",
    comment,
    from,
    to,
  });
  const allowed = may.includes("*")
    ? [`^${package_}/src/`, ...Object.values(packageFolders).map((path) => `^${path}`)]
    : may.map((name) =>
        packageFolders[name]
          ? `^${packageFolders[name]}`
          : `^${package_}/src/${escape(name)}${isSource(name) ? "$" : "/"}`,
      );
  return [
    rule("other folders", {
      path: `^(${Object.keys(layers).join("|")}|examples|scripts)/`,
      pathNot: [own, ...allowed, "node_modules"],
    }),
    rule("npm packages", {
      path: "node_modules/",
      pathNot: npm.map((name) => `node_modules/(@types/)?${escape(name)}/`),
    }),
    ...(node ? [] : [rule("node builtins", { dependencyTypes: ["core"] })]),
  ];
}

/** A folder of this layer imports only itself and lower layers, whatever its rows allow. */
function downwardRules(layer, index) {
  const lower = agentLayers.slice(index + 1).flat();
  const pathOf = (name) => `^agent/src/${escape(name)}${isSource(name) ? "$" : "/"}`;
  return layer.map((name) => ({
    name: `agent/${name}: no import runs upward`,
    severity: "error",
    comment: `agent/src/${name} may import only the layers below it in agentLayers of layers.cjs. Declare an interface there, and let the wiring pass the implementation.`,
    from: { path: pathOf(name), pathNot: "\\.test\\.ts$" },
    to: { path: "^agent/src/", pathNot: [name, ...lower].map(pathOf) },
  }));
}

/** A folder without a row could import anything, so the table is refused until it lists every source file, and nothing that is gone. */
function refuseGaps(package_, rows) {
  const source = join(__dirname, package_, "src");
  const files = readdirSync(source, { recursive: true }).filter(isSource);
  const covers = (row, file) => row === "*" || file === row || file.startsWith(`${row}/`);
  const names = Object.keys(rows);
  const unlisted = files.filter(
    (file) => !file.endsWith(".test.ts") && !names.some((row) => covers(row, file)),
  );
  const gone = names.filter((row) => !files.some((file) => covers(row, file)));
  for (const file of unlisted)
    throw new Error(`layers.cjs has no row for ${package_}/src/${file}: add its folder there.`);
  for (const row of gone)
    throw new Error(`layers.cjs has a row for ${package_}/src/${row}, which does not exist.`);
}
for (const [package_, rows] of Object.entries(layers)) refuseGaps(package_, rows);

module.exports = {
  forbidden: [
    {
      name: "no-cycles",
      severity: "error",
      comment: "Split the file or move the shared noun down.",
      from: {},
      to: { circular: true },
    },
    {
      name: "resolvable",
      severity: "error",
      comment: "An import nobody can resolve passes every other rule.",
      from: {},
      to: { couldNotResolve: true },
    },
    ...agentLayers.flatMap(downwardRules),
    ...Object.entries(layers).flatMap(([package_, rows]) =>
      Object.entries(rows).flatMap(([folder, row]) => rulesOf(package_, folder, row, rows)),
    ),
  ],
  options: {
    doNotFollow: { path: "node_modules|dist/" },
    exclude: { path: "cdktf\\.out|\\.covey" },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["require", "node", "default"],
      extensions: [".ts", ".tsx", ".js", ".cjs", ".json"],
    },
  },
};
