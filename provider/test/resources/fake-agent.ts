import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";

/**
 * Behaviour of a fake agent. It answers like the API, over TLS with the certificate in its
 * agent.json.
 */
export interface FakeBehaviour {
  /** Exits with this code right after its start. */
  readonly endsWith?: number;
  readonly attached?: boolean;
  readonly version?: string;
  readonly consulVersion?: string;
  readonly missingVoters?: readonly string[];
  /** Number of tasks, which end 4 s after a drain began. */
  readonly tasks?: number;
  /** Dead nodes; they are forgotten once the agent's directory has a file `forgot`. All others are alive. */
  readonly dead?: readonly string[];
  /** Nodes that hold the volume `orders`, until the agent's directory has a file `moved`. */
  readonly holders?: readonly string[];
  /** Creates a different bundle with the same behaviour. */
  readonly release?: number;
}

/** Writes a bundle for Node.js without packages, and returns it in the provider's form. */
export function writeFakeBundle(
  path: string,
  behaviour: FakeBehaviour = {},
): { readonly path: string; readonly hash: () => Promise<string> } {
  const text = `const behaviour = ${JSON.stringify(behaviour)};\n${program}`;
  writeFileSync(path, text);
  const hash = createHash("sha256").update(text).digest("hex");
  return { path, hash: () => Promise.resolve(hash) };
}

const program = `
const { existsSync, readFileSync } = require("node:fs");
const { createServer } = require("node:https");
if (process.argv[2] !== "agent" || process.argv[3] !== "--config") process.exit(64);
const config = JSON.parse(readFileSync(process.argv[4], "utf8"));
console.log("fake agent " + config.node + " with token " + config.token);
if (behaviour.endsWith !== undefined) process.exit(behaviour.endsWith);
const missing = behaviour.missingVoters ?? [];
let tasks = behaviour.tasks ?? 0;
let drain;
const nodePath = /^\\/v1\\/nodes\\/([^/]+)(\\/drain)?$/;
const ofNode = (method, url) => {
  const [, name, isDrain] = nodePath.exec(url) ?? [];
  if (name === undefined) return undefined;
  if (method === "GET") {
    const isDead = (behaviour.dead ?? []).includes(name);
    const gone = isDead && existsSync("forgot");
    return () => ({ name, gone, status: isDead ? "dead" : "alive", attached: !isDead, draining: drain !== undefined });
  }
  if (!isDrain) return () => { console.log("forgets " + url); return {}; };
  return () => {
    console.log((method === "POST" ? "drains " : "takes back ") + name);
    clearTimeout(drain);
    drain = method === "POST" ? setTimeout(() => { tasks = 0; }, 4000) : undefined;
    return {};
  };
};
const answers = {
  "GET /v1/agent": () => ({
    node: config.node, version: behaviour.version ?? "0", pid: process.pid, joined: true,
    attached: behaviour.attached ?? true, tasks, configHash: "", consulVersion: behaviour.consulVersion,
  }),
  "GET /v1/status": () => ({
    node: config.node, term: 1,
    voters: Object.keys(config.voters).map((name) => ({ name, status: missing.includes(name) ? "unknown" : "alive" })),
  }),
  "GET /v1/members": () => Object.entries(config.voters).map(([name, address]) => ({
    name, address, status: (behaviour.dead ?? []).includes(name) ? "dead" : "alive",
  })),
  "GET /v1/voters": () => ({ voters: Object.keys(config.voters).map((name) => ({ name, state: "voter" })) }),
  "GET /v1/nodes": () => Object.keys(config.voters).map((name) => ofNode("GET", "/v1/nodes/" + name)()),
  "GET /v1/volumes": () => existsSync("moved") ? [] : (behaviour.holders ?? []).map((node) => ({
    declared: true, spec: { name: "orders", members: 1 }, members: [{ node, state: "claimed" }],
  })),
  "POST /v1/agent/leave": () => { setTimeout(() => process.exit(0), 50); return {}; },
};
createServer({ cert: config.tls.cert, key: config.tls.key }, (request, response) => {
  const answer = answers[request.method + " " + request.url] ?? ofNode(request.method, request.url);
  const allowed = request.headers.authorization === "Bearer " + config.token;
  request.resume();
  response.statusCode = !allowed ? 401 : answer ? 200 : 404;
  response.setHeader("content-type", "application/json");
  response.end(JSON.stringify(allowed && answer ? answer() : { code: "not-found", detail: request.url }));
}).listen(7440, config.address);
process.on("SIGTERM", () => process.exit(0));
`;
