import { mkdtempSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { Browser } from "playwright-core";
import { type Dial, Sender } from "../../../agent/src/client/sender";
import { consolePaths } from "../../../agent/src/contract/console";
import { buildTestImage } from "../../../agent/test/docker/engine";
import { SshKeys, SshServer } from "../../../provider/test/connection/ssh-server";
import { CommandFailed, run } from "../../command";
import { load, newPage, openBrowser, visit } from "../../console/browser";
import { type Covey, coveyCli } from "../../covey";
import { LocalAgents } from "../../lab/local-agents";
import { awaitCalm } from "../calm";
import { distantPort } from "../edit/distant";
import { type Figure, median } from "../figure";
import { withScratch } from "../scratch";
import { commandCalls, innerPages, routeCalls, type Subjects } from "./calls";
import { fillLarge, fillSmall } from "./cluster";

const roundTripMs = 50;
const goalMs = { direct: 300, ssh: 300 + 3 * roundTripMs } as const;

/** A user with one way to the cluster. */
interface User {
  readonly route: keyof typeof goalMs;
  readonly covey: Covey;
  readonly subjects: Subjects;
}

/** One call. Only those that merely read have a goal. */
interface Call {
  readonly name: string;
  readonly hasGoal: boolean;
  readonly make: () => Promise<unknown>;
}

/** Times everything that users call, and returns the slowest first. */
export function runWidthBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (signal) => {
    buildTestImage();
    await using stack = new AsyncDisposableStack();
    const agents = new LocalAgents({
      ...{ title: "bench-width", net: "127.89.75", preset: "lan", logLevel: "info" },
      ...{ detached: true, apiTimeoutMs: 20_000 },
      resources: { cpus: 64, memMiB: 16_384, ports: [{ begin: 29_200, end: 29_399 }] },
    });
    stack.defer(() => agents.close());
    await agents.startAll();
    const { folder, login } = await projectOf(agents, stack);
    const browser = stack.use(await openBrowser());
    const figures = [await figureOf(login, undefined, { rounds, signal })];
    const sweep = async (size: string, subjects: Subjects): Promise<void> => {
      await awaitCalm();
      for (const route of ["direct", "ssh"] as const) {
        const covey = coveyCli({ cwd: folder, env: { COVEY_ROUTE: route }, signal });
        const user = { route, covey, subjects };
        for (const calls of [commands(user), routes(user, agents), pages(user, browser)])
          for await (const call of calls) {
            const named = { ...call, name: `${call.name} (${size}, ${route})` };
            figures.push(await figureOf(named, goalMs[route], { rounds, signal }));
          }
      }
    };
    const subjects = await fillSmall(agents, signal);
    await sweep("small", subjects);
    await sweep("large", { ...subjects, ...(await fillLarge(agents, signal)) });
    return figures.sort((a, b) => median(b.samples) - median(a.samples));
  });
}

async function figureOf(
  { name, hasGoal, make }: Call,
  goal: number | undefined,
  { rounds, signal }: { readonly rounds: number; readonly signal: AbortSignal },
): Promise<Figure> {
  const samples: number[] = [];
  while (samples.length < rounds) {
    signal.throwIfAborted();
    const beganMs = performance.now();
    await make();
    samples.push(Math.round(performance.now() - beganMs));
  }
  return { name, unit: "ms", samples, goal: hasGoal ? goal : undefined };
}

/**
 * A folder with Terraform's state. As in most clusters, its first endpoint is not the master.
 * `login` is the peer: OpenSSH on the same way.
 */
async function projectOf(
  agents: LocalAgents,
  stack: AsyncDisposableStack,
): Promise<{ folder: string; login: Call }> {
  const keys = new SshKeys();
  const server = stack.adopt(await SshServer.start(keys), (one) => one.stop());
  const login = { host: "127.0.0.1", user: userInfo().username, private_key_file: keys.user };
  const nodes = [];
  for (const { name, address } of agents.agents) {
    const distant = await distantPort({ host: login.host, port: server.port }, roundTripMs);
    stack.defer(() => distant.close());
    const ssh = { ...login, port: distant.port, host_key: keys.publicKey(keys.host) };
    nodes.push({ id: `${agents.cluster}/${name}`, address, ssh });
  }
  const { cluster: name, token, ca } = agents;
  const endpoints = ["n2", "n3", "n1"].map((node) => agents.apiOf(node));
  const resources = Object.entries({
    covey_cluster: [{ name, endpoints, token, ca_certificate: ca }],
    covey_node: nodes,
  }).map(([type, all]) => ({
    mode: "managed",
    type,
    instances: all.map((attributes) => ({ attributes })),
  }));
  const folder = mkdtempSync(join(tmpdir(), "project-"));
  writeFileSync(join(folder, "terraform.tfstate"), JSON.stringify({ resources }));
  const settings = [
    `Port=${nodes[0]?.ssh.port}`,
    `IdentityFile=${keys.user}`,
    "StrictHostKeyChecking=no",
    "UserKnownHostsFile=/dev/null",
  ];
  const words = ["-F", "none", ...settings.map((one) => `-o${one}`), login.host, "true"];
  return {
    folder,
    login: { name: "ssh HOST true", hasGoal: false, make: () => run("ssh", words) },
  };
}

/** A name is the same in each run, so that `--against` can compare. */
function plain(text: string, subjects: Subjects): string {
  return text.replace(subjects.task, "TASK").replace(subjects.run, "RUN");
}

function* commands({ covey, subjects }: User): Generator<Call> {
  for (const words of commandCalls(subjects)) {
    const [first = ""] = words;
    const make = ["console", "forward"].includes(first)
      ? async () => (await lasting(covey, words))[Symbol.asyncDispose]()
      : // The exit code of `doctor` judges this machine.
        () => (first === "doctor" ? covey.tries : covey)(...words);
    // These start a container or a process.
    const hasGoal = !["doctor", "exec", "run"].includes(first);
    yield { name: plain(`covey ${words.join(" ")}`, subjects), hasGoal, make };
  }
}

/** Starts a command that may run until Ctrl-C, and resolves when it has printed its address. */
async function lasting(
  covey: Covey,
  words: readonly string[],
): Promise<{ readonly address: string } & AsyncDisposable> {
  const [printed, stop] = [Promise.withResolvers<string>(), new AbortController()];
  const onOutput = (text: string): void => {
    const [address] = /^(https?:|Forwarding )\S+/m.exec(text) ?? [];
    if (address !== undefined) printed.resolve(address);
  };
  const ended = covey.with({ onOutput, signal: stop.signal, deadlineMs: 600_000 }).tries(...words);
  void ended.then((result) => printed.reject(new CommandFailed(words.join(" "), result)));
  return {
    address: await printed.promise,
    [Symbol.asyncDispose]: async () => {
      stop.abort();
      await ended;
    },
  };
}

/**
 * A client keeps its connections, so a delay stands in for its tunnel. A stream of events counts
 * until its first data.
 */
function* routes({ route, subjects }: User, agents: LocalAgents): Generator<Call> {
  using stack = new DisposableStack();
  const distant: Dial = async (host, port) => {
    const relay = stack.adopt(await distantPort({ host, port }, roundTripMs), (one) => one.close());
    return connect(relay.port, "127.0.0.1").setNoDelay();
  };
  const { ca, token } = agents;
  const sender = new Sender({
    trust: { ca },
    route: route === "ssh" ? distant : undefined,
    keepAlive: true,
  });
  stack.defer(() => sender.close());
  const sent = { method: "GET", headers: { authorization: `Bearer ${token}` } };
  for (const call of routeCalls(subjects)) {
    const make = async (): Promise<void> => {
      const { message } = await sender.follow(new URL(call.path, agents.apiOf("n2")), sent);
      if (message.statusCode !== 200) throw new Error(`${call.path}: ${message.statusCode}`);
      if (call.route.stream !== "events") await buffer(message);
      else
        await message[Symbol.asyncIterator]()
          .next()
          .finally(() => message.destroy());
    };
    yield { name: `GET ${call.route.url}`, hasGoal: true, make };
  }
}

/** The browser follows the link of `covey console`, and loads each page by its address. */
async function* pages({ covey, subjects }: User, browser: Browser): AsyncGenerator<Call> {
  await using link = await lasting(covey, ["console", "--no-open"]);
  await using page = await newPage(browser);
  await load(page, link.address);
  await page.locator("[data-ready]").waitFor();
  const anchors = await page.locator("header nav a").all();
  const linked = await Promise.all(anchors.map((one) => one.getAttribute("href")));
  const paths = linked.map((href) => href?.slice(consolePaths.page.length) ?? "");
  for (const path of [...paths, ...innerPages(subjects)]) {
    const name = plain(`page ${consolePaths.page}${path}`, subjects);
    yield { name, hasGoal: false, make: () => visit(page, path) };
  }
}
