/**
 * Covey has one way for each job. Each entry is a lint rule that forbids the other ways in `files`,
 * and names the right one. A test checks that the rule finds each of its `examples`.
 */
const programs = ["{agent,provider}/src/**/*.ts"];
const product = ["{agent,provider,constructs,console}/src/**/*.{ts,tsx}"];
const unitTests = "**/*.test.ts";
const delay = "/(delay|pause|retry|wait|sleep|backoff|again)(In)?(Ms)?$/i";

module.exports = {
  "time-limit": {
    message:
      "Node.js can collect this timeout before it fires: use timeLimit of agent/src/contract.",
    files: ["**/*.{ts,tsx}"],
    selectors: [
      "CallExpression[callee.object.name=AbortSignal][callee.property.name=any] CallExpression[callee.object.name=AbortSignal][callee.property.name=timeout]",
    ],
    examples: ["AbortSignal.any([AbortSignal.timeout(1)])"],
  },
  "durable-write": {
    message:
      "Use replaceFile or moveIntoPlace of agent/src/files, which sync the file and its folder.",
    files: programs,
    ignores: [unitTests, "agent/src/files/**"],
    selectors: [
      "ImportDeclaration[source.value=/^(node:)?fs/] > ImportSpecifier[imported.name=/^(rename|fsync|fdatasync)(Sync)?$/]",
      "CallExpression[callee.object.name=/^(fs|promises)$/][callee.property.name=/^(rename|fsync|fdatasync)(Sync)?$/]",
      "CallExpression[callee.property.name=/^(data)?sync$/][arguments.length=0]",
      "CallExpression[callee.name=/^(write|append)File(Sync)?$/] Property[key.name=flush]",
    ],
    examples: [
      'import { rename } from "node:fs"',
      "fs.fsyncSync(1)",
      "file.sync()",
      "writeFile(a, b, { flush: true })",
    ],
  },
  "record-reader": {
    message:
      "Read records with RecordReader of frameworks/kit/record-reader.ts, which reports a damaged one.",
    files: ["agent/src/frameworks/**/*.ts"],
    ignores: [
      unitTests,
      "agent/src/frameworks/kit/record-reader.ts",
      // These parse no records: an image's configuration, a task's answer, and a stored service.
      "agent/src/frameworks/{images/manifests,services/scale/figures,services/unread}.ts",
    ],
    selectors: [
      "CallExpression[callee.object.name=JSON][callee.property.name=parse]",
      "CallExpression[callee.property.name=read][callee.object.property.name=records][callee.object.object.property.name=host]",
      "CallExpression[callee.property.name=read][callee.object.property.name=records][callee.object.object.name=host]",
      "CallExpression[callee.property.name=read][callee.object.name=records][arguments.length=1]",
    ],
    examples: [
      "JSON.parse(a)",
      "this.host.records.read()",
      "host.records.read()",
      "records.read(a)",
    ],
  },
  "back-off": {
    message: "Count the attempts, and get the delay from backOffMs of agent/src/model/back-off.ts.",
    files: product,
    ignores: [unitTests, "agent/src/model/back-off.ts"],
    selectors: [
      ":matches(BinaryExpression[operator='**'], BinaryExpression[operator='<<'], CallExpression[callee.property.name=pow]) Identifier[name=/attempt|fail|tries|retr|round|poll/i]",
      `:matches(AssignmentExpression, CallExpression[callee.property.name=min]) BinaryExpression[operator='*']:matches([left.type=Literal], [right.type=Literal]) > :matches([name=${delay}], [property.name=${delay}])`,
      `AssignmentExpression[operator='*=']:matches([left.name=${delay}], [left.property.name=${delay}])`,
    ],
    examples: [
      "firstMs * 2 ** (failures - 1)",
      "Math.min(this.retryMs * 2, 9)",
      "pauseMs = 1.5 * pauseMs",
      "delay *= 2",
    ],
  },
  sleep: {
    message:
      "Use sleep of agent/src/ports/clock.ts. Code without a Clock uses node:timers/promises, and the console live/sleep.ts.",
    files: product,
    ignores: [unitTests, "agent/src/ports/clock.ts", "console/src/live/sleep.ts"],
    selectors: [
      "NewExpression[callee.name=Promise] CallExpression:matches([callee.name=setTimeout][arguments.0.type=Identifier], [callee.property.name=after][arguments.1.type=Identifier]):not(VariableDeclarator > *, AssignmentExpression > *)",
    ],
    examples: [
      "new Promise((done) => setTimeout(done, 1))",
      "new Promise((done) => { clock.after(1, done); })",
    ],
  },
  "peer-service": {
    message:
      "Declare the calls as a PeerService (agent/src/api/grpc/peer-service.ts), and use serve and peers.client.",
    files: ["agent/src/**/*.ts"],
    // Gate and dialer carry the stream to the master. The adapters call other programs than Covey.
    ignores: [
      unitTests,
      "agent/src/api/grpc/{peer-client,gate,dialer}.ts",
      "agent/src/adapters/grpc/**",
    ],
    selectors: [
      "CallExpression[callee.property.name=/^(addService|make(Unary|\\w+Stream)Request)$/]",
      "ClassDeclaration[superClass.name=PeerClient]",
    ],
    examples: [
      "server.addService(a, b)",
      "client.makeUnaryRequest()",
      "class A extends PeerClient {}",
    ],
  },
  "node-part": {
    message:
      "Make it a NodePart in agent/src/wiring/parts, and add it to the list in index.ts there.",
    files: ["agent/src/wiring/agent.ts"],
    selectors: [
      "ImportDeclaration[source.value=/^\\.+.(node\\W|parts.(?!index$|firewall$))/]",
      "CallExpression[callee.property.name=/^(start|stop)$/]:not([callee.object.name=/^(all|node|agent)$/])",
    ],
    examples: [
      'import { a } from "../node/links/links"',
      'import { a } from "./parts/links"',
      "links.start()",
    ],
  },
  markup: {
    message: "Users' text must stay text: build elements instead of markup.",
    files: ["console/**/*.{ts,tsx}"],
    selectors: [
      ":matches(Identifier, JSXIdentifier)[name=/^(dangerouslySetInner|inner|outer|insertAdjacent)HTML$/]",
    ],
    examples: ["a.innerHTML = b"],
  },
};
