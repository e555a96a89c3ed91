import { synthesized } from "../test/synthesized";
import type { Cluster } from "./index";

const passwords: [string, (cluster: Cluster) => string][] = [
  ["a database's URL", (on) => on.addPostgres("db").addDatabase("shop").url],
  ["a system's password", (on) => on.addValkey("cache").password],
  ["a queue's URL", (on) => on.addRabbitMQ("bus").urlAt("bus")],
  [
    "the password of stats",
    (on) => on.addLoadBalancer("front", { stats: { port: 8404 } }).statsPassword,
  ],
  ["a text with a password", (on) => `Bearer ${on.secretFor("api")}`],
  ["a scope's password", (on) => on.scope("staging").secretFor("api")],
];

it.each(passwords)("%s is refused in env, and taken in secretEnv", (_, valueOf) => {
  const deploy = (add: "addService" | "addJob", prop: "env" | "secretEnv") => () =>
    synthesized((on) => on[add]("web", { image: "web", [prop]: { KEY: valueOf(on) } }));
  for (const add of ["addService", "addJob"] as const) {
    expect(deploy(add, "env")).toThrow(/'web': env\.KEY .* from env to secretEnv, .* uses: \{ KEY/);
    expect(deploy(add, "secretEnv")).not.toThrow();
  }
});

it("uses gives a database's URL as a secret", () => {
  const web = synthesized((on) => {
    on.addService("web", { image: "web", uses: { KEY: on.addPostgres("db").addDatabase("shop") } });
  })("service", "web");
  expect(web.secrets["KEY"]).toMatch(/^postgresql:.*sha256/);
});

it("other values that only the deploy knows may be in env", () => {
  const env = (on: Cluster) => ({ HOST: on.addValkey("cache").link });
  expect(() =>
    synthesized((on) => on.addService("web", { image: "w", env: env(on) })),
  ).not.toThrow();
});
