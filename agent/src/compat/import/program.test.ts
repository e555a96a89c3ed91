import { call, code } from "../../contract/text/typescript";
import { maskedCommand } from "./masked-command";
import { Program } from "./program";

function withEnvironment(env: Record<string, string>): ReturnType<Program["print"]> {
  const program = new Program("add");
  program.add("web", call("cluster.addService", "web", program.environment("web", env)));
  return program.print();
}

it.each([
  ["DB_PASSWORD", "hunter"],
  ["PGPASSWORD", "hunter"],
  ["spring.datasource.password", "hunter"],
  ["apiKey", "hunter"],
  ["SECRET_KEY_BASE", "hunter"],
  ["RABBITMQ_DEFAULT_PASS", "hunter"],
  ["DATABASE_URL", "postgres://shop:hunter@db/shop"],
  ["REDIS_URL", "redis://:a@hunter@cache:6379"],
  ["JDBC", "jdbc:mysql://db/shop?user=a&password=hunter"],
  ["JAVA_OPTS", "-Dtrust.password=hunter -Xmx1g"],
  ["TLS", "-----BEGIN PRIVATE KEY-----\nhunter"],
])("keeps the password in %s out of the program and the summary", (name, value) => {
  const { program, summary, variables } = withEnvironment({ [name]: value });
  expect(program + summary.join()).not.toContain("hunter");
  expect(program).toContain("secretEnv");
  expect(summary).toEqual([expect.stringContaining(`set TF_VAR_${variables.join()} to `)]);
});

it.each([
  ["DB_PASSWORD_FILE", "/run/secrets/db"],
  ["MYSQL_ALLOW_EMPTY_PASSWORD", "yes"],
  ["DB_PASSWORD", ""],
  ["TOKEN_TTL", "3600"],
  ["PUBLIC_KEY", "ssh-ed25519 AAAA"],
  ["TLS_KEY", "/certs/key.pem"],
  ["BYPASS", "cache"],
  ["URL", "http://db:5432/a@b"],
  ["ARGS", "--password=$DB_PASSWORD"],
])("leaves %s=%s as it is", (name, value) => {
  const { program, variables } = withEnvironment({ [name]: value });
  expect(variables).toEqual([]);
  expect(program).toContain(JSON.stringify(value));
});

it("gives a server, its clients and their commands one variable for one password", () => {
  const program = new Program("add");
  program.environment("db", { DB_PASSWORD: "s3cret-pw", OTHER_PASSWORD: "postgres" });
  const words = ["--requirepass", "s3cret-pw", "mysql -ps3cret-pw -u postgres"];
  expect(code(maskedCommand({ program, owner: "web", key: "command" }, words))).toBe(
    '["--requirepass", dbPassword, `mysql -p${dbPassword} -u postgres`]',
  );
  expect(program.remark("web", "cannot fetch http://a:b@c/d")).toBe(
    "cannot fetch http://a:***@c/d",
  );
});

it("makes variables that compile, and declares only those that are used", () => {
  const program = new Program("add");
  const names = ["null", "cluster", "literal", "2048", "a-b", "a_b", "漢", "add"];
  const variables = names.map((name) => program.add(name, call("cluster.addJob", name)));
  program.run(call("dependOn", variables.slice(1)));
  expect(code(variables)).toBe("[null2, cluster2, literal2, the2048, aB, aB2, the, add2]");
  expect(program.print().program).toContain('{\n  cluster.addJob("null");\n\n  const cluster2 =');
});
