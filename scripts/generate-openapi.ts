/**
 * Writes `docs/openapi.json` from the table of routes: requests from their schemas, answers from
 * their types. With `--check` it only says whether the file is current.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import * as requests from "../agent/src/contract/requests";
import type { Route } from "../agent/src/contract/route";
import { api } from "../agent/src/contract/routes";
import { version } from "../agent/src/contract/version";
import { isAbsent, type JsonSchema, JsonSchemas } from "./docs/json-schemas";
import { repository } from "./paths";

const file = join(repository, "docs/openapi.json");
const folder = "#/components/schemas";
const sources = ["routes", "problem"].map((name) =>
  join(repository, `agent/src/contract/${name}.ts`),
);
const program = ts.createProgram(sources, {
  strict: true,
  exactOptionalPropertyTypes: true,
  target: ts.ScriptTarget.ES2025,
  module: ts.ModuleKind.NodeNext,
  types: [],
});
const checker = program.getTypeChecker();
const schemas = new JsonSchemas(checker, folder);

function exported(name: string): ts.Symbol {
  const symbol = sources
    .flatMap((path) => program.getSourceFile(path) ?? [])
    .flatMap((source) => checker.getSymbolAtLocation(source) ?? [])
    .flatMap((module) => checker.getExportsOfModule(module))
    .find((one) => one.name === name);
  if (symbol) return symbol;
  throw new Error(`none of ${sources.join(", ")} exports '${name}'`);
}

function requestSchema(name: keyof typeof requests) {
  const schema = { ...requests[name].toJSONSchema({ io: "input" }) };
  delete schema.$schema;
  return schema;
}

function parameters({ url, query }: Route): object[] {
  const inPath = [...url.matchAll(/:(\w+)/g)].map(([, name]) => ({
    name,
    in: "path",
    required: true,
    schema: { type: "string" },
  }));
  const inQuery = Object.entries((query && requestSchema(query).properties) ?? {});
  return [...inPath, ...inQuery.map(([name, schema]) => ({ name, in: "query", schema }))];
}

function requestBody(body: keyof typeof requests): object {
  // `serviceSchema` becomes `ServiceBody`.
  const name = body.charAt(0).toUpperCase() + body.slice(1).replace(/Schema$/, "Body");
  schemas.named.set(name, requestSchema(body));
  const required = !requests[body].safeParse({}).success;
  return { required, content: { "application/json": { schema: { $ref: `${folder}/${name}` } } } };
}

function bytesBody({ bytes }: Route): object | undefined {
  const schema = { type: "string", format: "binary", maxLength: bytes };
  const content = { "application/octet-stream": { schema } };
  return bytes === undefined ? undefined : { required: true, content };
}

function success({ stream, status }: Route, result: ts.Type): object {
  const answer = (type: string, schema: JsonSchema): object => ({
    [status ?? 200]: { description: "Success.", content: { [type]: { schema } } },
  });
  if (stream)
    return answer(stream === "text" ? "text/plain" : "text/event-stream", { type: "string" });
  if (isAbsent(result)) return { 204: { description: "Success." } };
  return answer("application/json", schemas.of(result));
}

function operation(route: Route, symbol: ts.Symbol): object {
  const result = checker.getTypeOfSymbol(symbol).getProperty("result");
  if (!result) throw new Error(`route '${symbol.name}' lacks '.answers()'`);
  const retry = route.once && "Do not retry it: a second request may be refused, or act again.";
  const description = [schemas.comment(symbol), retry].filter(Boolean).join(" ");
  return {
    operationId: symbol.name,
    tags: [route.url.split("/")[2]],
    ...(description !== "" && { description }),
    ...(route.open && { security: [] }),
    parameters: parameters(route),
    requestBody: route.body ? requestBody(route.body) : bytesBody(route),
    responses: {
      ...success(route, checker.getNonNullableType(checker.getTypeOfSymbol(result))),
      ...(route.of !== "agent" && { 307: { $ref: "#/components/responses/Redirect" } }),
      default: { $ref: "#/components/responses/Problem" },
    },
  };
}

function paths(): object {
  const routes = new Map(Object.entries<Route>(api));
  const all: Record<string, object> = {};
  for (const symbol of checker.getTypeOfSymbol(exported("api")).getProperties()) {
    const route = routes.get(symbol.name);
    if (!route) continue;
    const path = route.url.replaceAll(/:(\w+)/g, "{$1}");
    all[path] = { ...all[path], [route.method.toLowerCase()]: operation(route, symbol) };
  }
  return all;
}

const problem = schemas.of(checker.getDeclaredTypeOfSymbol(exported("Problem")));
const document = {
  openapi: "3.1.0",
  info: {
    title: "Covey",
    version,
    description:
      "The HTTP API of every agent. Where a description says `undefined`, the field is absent. Rules about several fields are not in the schemas; a refusal names them. api.md describes the rest: exec, the events of streams, and the APIs of Mesos and Chronos.",
  },
  servers: [{ url: "https://{agent}:7440", variables: { agent: { default: "10.0.0.1" } } }],
  security: [{ token: [] }, { certificate: [] }],
  paths: paths(),
  components: {
    securitySchemes: {
      token: { type: "http", scheme: "bearer" },
      certificate: { type: "mutualTLS" },
    },
    responses: {
      Redirect: {
        description: "Another agent answers. Send token and body again there.",
        headers: { Location: { schema: { type: "string" } } },
      },
      Problem: {
        description: "A refusal or a failure.",
        content: { "application/problem+json": { schema: problem } },
      },
    },
    schemas: Object.fromEntries([...schemas.named].sort(([a], [b]) => (a < b ? -1 : 1))),
  },
};

const text = `${JSON.stringify(document, undefined, 2)}\n`;
if (!process.argv.includes("--check")) writeFileSync(file, text);
else if (!existsSync(file) || readFileSync(file, "utf8") !== text) {
  console.error(`${file} is not current: run 'npx tsx scripts/generate-openapi.ts'`);
  process.exitCode = 1;
}
