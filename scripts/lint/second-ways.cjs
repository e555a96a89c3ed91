/**
 * Covey has one way for each job. Each entry is a lint rule that forbids the other ways in `files`,
 * and names the right one. A test checks that the rule finds each of its `examples`.
 */
const programs = ["{agent,provider}/src/**/*.ts"];
const product = ["{agent,provider,constructs,console}/src/**/*.{ts,tsx}"];
const frameworks = ["agent/src/frameworks/**/*.ts"];
const unitTests = "**/*.test.ts";
const delay = "/(delay|pause|retry|wait|sleep|backoff|again)(In)?(Ms)?$/i";
const kindAndCause = "/^(cluster|store|node|volume|image|service|job|backup|receiver) [a-z-]+$/";

const functionNamed = (name) =>
  `:matches(FunctionDeclaration[id.name=${name}], VariableDeclarator[id.name=${name}][init.type=/Function/], MethodDefinition[key.name=${name}], PropertyDefinition[key.name=${name}][value.type=/Function/])`;
const textWith = (words) =>
  `:matches(Literal[value=/${words}/i], JSXText[value=/${words}/i], TemplateElement[value.raw=/${words}/i]):not(ImportDeclaration > Literal)`;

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
      "Use replaceFile or moveIntoPlace of agent/src/lib/files, which sync the file and its folder.",
    files: programs,
    ignores: [unitTests, "agent/src/lib/files/**"],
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
    files: frameworks,
    ignores: [
      unitTests,
      "agent/src/frameworks/kit/record-reader.ts",
      // These parse no records: an image's configuration, a task's answer, and a stored service.
      "agent/src/frameworks/{images/manifests,services/scale/figures,services/state/unread}.ts",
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
  "load-balancer": {
    message: "Read a load balancer with balancerOf of agent/src/model/balancer/balancer.ts.",
    files: product,
    ignores: [unitTests, "agent/src/model/balancer/balancer.ts"],
    selectors: [
      ":matches(Literal[value=/^(COVEY_(LOAD_BALANCER|STATUS_TOKEN)|HAPROXY_(ROUTE_OPTIONS|REPORTS_SOCKET))$/], Identifier[name=/^(COVEY_(LOAD_BALANCER|STATUS_TOKEN)|HAPROXY_(ROUTE_OPTIONS|REPORTS_SOCKET))$/])",
      "MemberExpression[computed=true][property.object.name=balancerVariables]",
      "BinaryExpression[operator=in][left.object.name=balancerVariables]",
    ],
    examples: [
      'env["COVEY_LOAD_BALANCER"]',
      "env[balancerVariables.statusToken]",
      "balancerVariables.settings in env",
    ],
  },
  "terraform-state": {
    message:
      "Get Terraform's backend and workspace from findState of agent/src/lib/files/terraform-state.ts.",
    files: product,
    ignores: [unitTests, "agent/src/lib/files/terraform-state.ts"],
    selectors: [
      ":matches(Literal[value=/^TF_(DATA_DIR|WORKSPACE)$/], Identifier[name=/^TF_(DATA_DIR|WORKSPACE)$/])",
      textWith("\\.terraform.(environment|terraform\\.tfstate)"),
    ],
    examples: [
      'env["TF_WORKSPACE"]',
      "env.TF_DATA_DIR",
      'join(root, ".terraform/environment")',
      "read(`${root}/.terraform/terraform.tfstate`)",
    ],
  },
  guard: {
    message:
      "Write a Guard (provider/src/resources/guard.ts), and add it to the list in guarded-resources.ts there.",
    files: ["provider/src/{main.ts,resources/**/*.ts}"],
    ignores: [unitTests, "provider/src/resources/guard.ts"],
    selectors: ["Property[key.name=definition]", "MemberExpression[property.name=definition]"],
    examples: ["const { definition } = resource", "wrap(resource.definition)"],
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
  "shared-runs": {
    message: "Let one run serve all who wait with sharedRuns of agent/src/model/shared-runs.ts.",
    files: product,
    ignores: [unitTests, "agent/src/model/shared-runs.ts"],
    selectors: [
      "AssignmentExpression[operator='??='] > AssignmentExpression[right.callee.property.name=then]",
      "AssignmentExpression > AssignmentExpression[operator='??='][right.callee.property.name=then]",
    ],
    examples: [
      "this.waiting ??= this.last = this.last.then(run)",
      "last = waiting ??= last.then(run, run)",
    ],
  },
  "run-program": {
    message: "Use runProgram of agent/src/adapters/system/run-program.ts.",
    files: ["agent/src/adapters/**/*.ts"],
    ignores: [
      unitTests,
      "agent/src/adapters/system/run-program.ts",
      // These start processes that stay, and that nobody waits for.
      "agent/src/adapters/consul/{process/consul-process,names/names-process}.ts",
      "agent/src/adapters/{self-test/rule-lister,wireguard/device}.ts",
    ],
    selectors: [
      "ImportDeclaration[source.value=/^(node:)?child_process$/][importKind!=type]",
      "ImportExpression[source.value=/^(node:)?child_process$/]",
    ],
    examples: ['import { execFile } from "node:child_process"', 'import("child_process")'],
  },
  "retry-loop": {
    message: "Repeat work that has failed with RetryLoop of frameworks/kit/retry-loop.ts.",
    files: frameworks,
    ignores: [
      unitTests,
      // Each pass of a volume chooses its own pause, and events cut that pause short.
      "agent/src/frameworks/volumes/member-loop.ts",
    ],
    selectors: [
      ":matches(CatchClause, CallExpression[callee.property.name=catch] > :function) CallExpression[callee.property.name=after]",
      "CallExpression[callee.property.name=after] CallExpression[callee.property.name=/^(then|finally)$/][callee.object.callee.property.name=catch]",
    ],
    examples: [
      "try {} catch (error) { host.after(1, load) }",
      "load().catch((error) => clock.after(1, load))",
      "host.after(1, () => look().catch(failed).then(again))",
    ],
  },
  "discarded-error": {
    message:
      "This would hide a programming error: use tolerate or logIfUnexpected of frameworks/kit/unexpected.ts.",
    files: frameworks,
    ignores: [
      unitTests,
      // These only wait for work whose error reaches a caller.
      "agent/src/frameworks/{services/versions/spec-writer,volumes/claims}.ts",
    ],
    selectors: [
      "CallExpression[callee.property.name=catch] > :function[params.length=0]",
      "CallExpression[callee.property.name=then] > :function:nth-child(2)[params.length=0]",
      "CallExpression[callee.property.name=allSettled]",
      "TryStatement[handler][handler.param=null] > BlockStatement.block AwaitExpression",
    ],
    examples: [
      "write().catch(() => undefined)",
      "read().then(keep, () => undefined)",
      "Promise.allSettled(writes)",
      "try { await write() } catch {}",
    ],
  },
  "service-behind": {
    message:
      "Get the service of a name such as web--admin from serviceBehind of agent/src/model/leads-to.ts.",
    files: product,
    ignores: [unitTests, "agent/src/model/leads-to.ts"],
    selectors: [
      "CallExpression[callee.property.name=/^(split|lastIndexOf|indexOf)$/][arguments.0.value='--']",
      // The markers of PEM and the options of commands have two dashes too.
      "Literal[regex.pattern=/^\\(?--\\(?[.[]|[*+?)]--(?![-a-z])/]",
    ],
    examples: ['name.split("--")', 'name.indexOf("--")', 'name.replace(/--.*/, "")', "/^(.*)--/"],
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
      "CallExpression[callee.property.name=/^(addService|make(Unary|\\w+Stream)Request)$/][arguments.length>1]",
      "ClassDeclaration[superClass.name=PeerClient]",
    ],
    examples: [
      "server.addService(a, b)",
      "client.makeUnaryRequest(path, encode)",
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
  "alert-rule": {
    message:
      "Put a cause's rule into its row in contract/problem-table.ts, and read it with alertRuleOf.",
    files: ["agent/src/frameworks/alerts/**/*.ts"],
    ignores: [unitTests],
    selectors: [
      `:matches(ArrayExpression, Property, BinaryExpression, SwitchCase) > Literal[value=${kindAndCause}]`,
      "CallExpression[callee.property.name=/^(includes|has)$/] > :matches(Identifier[name='cause'], MemberExpression[property.name='cause'])",
      "MemberExpression[computed=true]:matches([property.name='cause'], [property.property.name='cause'])",
      "SwitchStatement:matches([discriminant.name='cause'], [discriminant.property.name='cause'])",
    ],
    examples: [
      '["node lost"]',
      "causes.includes(problem.cause)",
      "delays[cause]",
      "switch (cause) {}",
    ],
  },
  "problem-table": {
    message: "A cause that Covey itself raises needs a row in contract/problem-table.ts.",
    files: ["agent/src/**/*.ts"],
    ignores: [unitTests],
    selectors: ["CallExpression[callee.name=reportedCause] > Literal"],
    examples: ['reportedCause("new")'],
  },
  vocabulary: {
    message:
      "Use the words that people search for: rolled back, preempted, unavailable, expired, requested, is on, autoscales, spare capacity.",
    files: product,
    // A changed program would restart the members of users' systems.
    ignores: [unitTests, "constructs/src/systems/**/program/**"],
    selectors: [
      "\\b(take[ns]?|taking|took) (it |them )?back\\b",
      "\\b(is|are|was|were) away\\b",
      "\\b(certificate|session|token|lease)s? (has ended|have ended|ends in)\\b",
      "\\bfirm\\b",
      "\\bwish(es)?\\b",
      "\\blies? (on|in|here|there)\\b",
      "\\bfollows? (its|their|a) load\\b",
      "\\bidle room\\b",
    ].map(textWith),
    examples: ['say("it was taken back")', "say(`node ${name} is away`)"],
  },
  wait: {
    message:
      "Use waitFor or waitToPass of scripts/wait.ts, and keep the file's deadline in a constant.",
    files: [unitTests, "**/test/**/*.ts", "scripts/**/*.ts"],
    ignores: [
      "scripts/wait.ts",
      // These wait in simulated time.
      "agent/test/benches/scheduler-bench.ts",
      "agent/test/simulation/{cluster-world,image-cluster,volume-cluster}.ts",
    ],
    selectors: [
      `${functionNamed("/^(until|eventually|waitFor|waitUntil|waitToPass|poll)$/")}:has(TSFunctionType)`,
    ],
    examples: [
      "function until(holds: () => boolean) {}",
      "const eventually = (look: () => void) => {}",
    ],
  },
  "covey-in-tests": {
    message:
      "Use the harness's `covey`, or coveyCli of scripts/covey.ts. `covey.json(COMMAND)` returns a typed answer.",
    files: ["**/test/**/*.ts", "scripts/**/*.ts"],
    // One reacts to streamed output, and one runs the command in the test's own process.
    ignores: ["scripts/covey.ts", "test/e2e/reboot/reboot-{shop,ssh}.long.test.ts"],
    selectors: [
      functionNamed("covey"),
      "CallExpression[callee.name=/^(run|attempt)$/][arguments.0.value=covey]",
      "CallExpression[callee.object.name=JSON][callee.property.name=parse]:has(Identifier[name=/^covey/], Literal[value=/--json/], TemplateElement[value.raw=/--json/])",
    ],
    examples: ["function covey() {}", 'run("covey", [])', 'JSON.parse(await lab.covey("nodes"))'],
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
