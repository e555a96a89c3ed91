import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { build, type BuildOptions, type Metafile, type Plugin } from "esbuild";
import { builtinsOnce } from "./builtins-once";
import { withConsole } from "./console/build";
import { LibrariesBeside } from "./libraries-beside";
import { repository } from "./paths";
import { programInParts } from "./program-parts";

interface LeftOut {
  readonly filter: RegExp;
  readonly because: string;
  /**
   * The export in its place. It is evaluated when the library is loaded, and must fail only when it
   * is used.
   */
  readonly stub: (complaint: string) => string;
}

const isCompiled = "it is compiled for one platform; ssh2 does without it, in JavaScript";

const throws = (complaint: string): string =>
  `() => { throw new Error(${JSON.stringify(complaint)}); }`;

/**
 * Parts of libraries that are never used here, but would cost memory and start-up time in every
 * agent and provider.
 */
const leftOut: readonly LeftOut[] = [
  {
    filter: /docker-modem[\\/]lib[\\/]ssh\.js$/,
    because:
      "Docker is reached over a socket; over SSH the socket is forwarded (provider/src/connection/ssh)",
    stub: throws,
  },
  {
    filter: /dockerode[\\/]lib[\\/](session|buildkit)\.js$/,
    because: "no images are built here; it would bring a second grpc and protobuf",
    stub: throws,
  },
  {
    filter: /@fastify[\\/](ajv-compiler|fast-json-stringify-compiler)[\\/]index\.js$/,
    because: "routes have no JSON schemas: the contract's zod schemas check what comes in",
    stub: (complaint) => `() => ${throws(complaint)}`,
  },
  {
    filter: /cpu-features[\\/]lib[\\/]index\.js$/,
    because: isCompiled,
    stub: throws,
  },
  {
    filter: /sshcrypto\.node$/,
    because: isCompiled,
    stub: (complaint) => `(${throws(complaint)})()`,
  },
];

const withoutLeftOut = without(leftOut);

function without(parts: readonly LeftOut[]): Plugin {
  return {
    name: "without-left-out",
    setup(esbuild) {
      for (const { filter, because, stub } of parts)
        esbuild.onLoad({ filter }, ({ path }) => {
          const name = path.split("node_modules/").at(-1) ?? path;
          const complaint = `${name} is left out of this bundle: ${because}`;
          return { contents: `module.exports = ${stub(complaint)};`, loader: "js" };
        });
    },
  };
}

const leftOutOfAgent: readonly LeftOut[] = [
  {
    filter: /(tar-fs|@balena[\\/]dockerignore)[\\/][^\\/]+\.js$/,
    because:
      "dockerode packs a folder for a build with it, and the agent gives it a tar file instead",
    stub: throws,
  },
  {
    filter: /@grpc[\\/]proto-loader[\\/]/,
    because:
      "grpc-js needs it only for the services channelz and ORCA, which the agent does not serve",
    stub: throws,
  },
  {
    filter: /light-my-request[\\/]index\.js$/,
    because: "fastify needs it only for `inject`, which is for tests",
    stub: throws,
  },
  {
    filter: /[\\/]semver[\\/]index\.js$/,
    because: "fastify needs it only for plugins that ask for a version, and the agent has none",
    stub: throws,
  },
  {
    filter: /@fastify[\\/]proxy-addr[\\/]/,
    because: "fastify needs it only for its option `trustProxy`, which the API does not set",
    stub: throws,
  },
  {
    filter: /@opentelemetry[\\/]api[\\/]/,
    because: "prom-client needs it only for exemplars, which the agent does not serve",
    stub: throws,
  },
];

/** The programs in `covey`, and the large libraries and files that most processes do not need. */
const agentParts = new RegExp(
  [
    "^agent/src/wiring/(agent|command-line)\\.ts$",
    "^agent/src/adapters/consul/names/serve-names\\.ts$",
    "^agent/src/api/console/built-files\\.ts$",
    "node_modules/(acme-client|aws4|fast-xml-parser|@peculiar/x509|reflect-metadata|re2js|yaml)/",
    "node_modules/ssh2/lib/index\\.js$",
  ].join("|"),
);

/** Builds one executable file that contains everything except Node.js, and `command.js` beside it. */
export async function bundleAgent(to: string): Promise<void> {
  const { whole, command } = await programInParts(
    join(repository, "agent/src/main.ts"),
    agentParts,
    {
      ...common,
      // docker-modem brings a copy of an old `node:stream`.
      alias: { ...common.alias, "readable-stream": "stream" },
      plugins: [
        without([...leftOut, ...leftOutOfAgent]),
        builtinsOnce(),
        withoutWebAssembly,
        withConsole,
      ],
    },
  );
  mkdirSync(dirname(to), { recursive: true });
  for (const [path, text] of [
    [to, whole],
    [join(dirname(to), "command.js"), command],
  ] as const) {
    writeFileSync(`${path}.new`, text);
    replaceProgram(path);
  }
}

/**
 * `long`, which comes with protobufjs, tries WebAssembly and works without it. V8's compiler for it
 * would take 1 MB in each agent.
 */
const withoutWebAssembly: Plugin = {
  name: "without-web-assembly",
  setup({ initialOptions }) {
    // ssh2 does not start without it. It is a part of its own, which no agent loads.
    if (JSON.stringify(initialOptions.entryPoints).includes("node_modules/ssh2/")) return;
    initialOptions.define = { ...initialOptions.define, WebAssembly: "undefined" };
  },
};

/**
 * Modules of Node.js that the provider needs only to reach machines and clusters, which most starts
 * do not.
 */
const notAtStart = [
  "node:child_process",
  "node:dgram",
  "node:fs/promises",
  "node:http",
  "node:https",
  "node:stream/promises",
  "node:timers/promises",
  "node:zlib",
];

/**
 * Builds the provider: `to` is the program that Terraform starts. `lib/` beside it has the
 * provider's own code in one file, and each npm package in a file that is loaded when it is first
 * needed. Resolves to a description of the provider's own code.
 */
export async function bundleProvider(to: string): Promise<Metafile> {
  // The plan of a job needs it; most starts have none.
  const libraries = new LibrariesBeside(["croner"]);
  const folder = join(dirname(to), "lib");
  const own = await build({
    ...common,
    entryPoints: [join(repository, "provider/src/main.ts")],
    outfile: join(`${folder}.new`, "provider.js"),
    plugins: [withoutLeftOut, builtinsOnce(notAtStart), libraries.plugin],
    metafile: true,
  });
  await Promise.all(
    libraries
      .usedIn(own.metafile)
      .map(({ entry, file }) =>
        build({ ...common, entryPoints: [entry], outfile: join(`${folder}.new`, file) }),
      ),
  );
  await bundleProgram(join(repository, "provider/src/start.ts"), to);
  rmSync(folder, { recursive: true, force: true });
  renameSync(`${folder}.new`, folder);
  return own.metafile;
}

const common: BuildOptions = {
  bundle: true,
  platform: "node",
  target: "node26",
  format: "cjs",
  // Names are kept: stack traces stay readable, errors keep the names of their classes, and the
  // agent takes 12 MB less than with esbuild's keepNames.
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: "none",
  alias: Object.fromEntries(
    ["client", "contract", "lib/archive", "lib/files", "lib/x509"].map((folder) => [
      `@covey/agent/${basename(folder)}`,
      join(repository, `agent/src/${folder}/index.ts`),
    ]),
  ),
  loader: { ".proto": "text" },
  plugins: [withoutLeftOut],
  logLevel: "silent",
};

/** Bundles `entry` and its imports as one executable file. */
export async function bundleProgram(
  entry: string,
  to: string,
  plugins: readonly Plugin[] = [],
): Promise<Metafile> {
  const { metafile } = await build({
    ...common,
    entryPoints: [entry],
    outfile: `${to}.new`,
    banner: { js: "#!/usr/bin/env node" },
    plugins: [withoutLeftOut, builtinsOnce(), ...plugins],
    metafile: true,
  });
  replaceProgram(to);
  return metafile;
}

function replaceProgram(path: string): void {
  chmodSync(`${path}.new`, 0o755);
  renameSync(`${path}.new`, path);
}
