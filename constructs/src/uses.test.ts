import { type TerraformStack, TerraformVariable, Token } from "cdktf";
import { synthesized } from "../test/synthesized";
import { type Cluster, literal, type ServiceProps, type Usable } from "./index";

type Props = (cluster: Cluster, stack: TerraformStack) => Partial<ServiceProps>;

const web = (props: Props) =>
  synthesized(
    (cluster, stack) => cluster.addService("web", { image: "web", ...props(cluster, stack) }),
    { encryption: true, network: { isolation: "enforce" } },
  )("service", "web");

const own = (link: string): Usable => ({ link, urlAt: (host) => `own://user:secret@${host}:1` });
const lateMap = (stack: TerraformStack, name: string) =>
  Token.asStringMap(new TerraformVariable(stack, name, {}).value);

describe("uses", () => {
  it.each<[string, (cluster: Cluster) => Usable, RegExp, RegExp]>([
    [
      "a database",
      (on) => on.addPostgres("db").addDatabase("shop", { password: "p w" }),
      /"db--primary".*covey_service\.prod_service-db-database-shop_\w+\.name/,
      /^postgresql:\/\/shop:p%20w@.*"the-url\.uses\.internal".*:5432\/shop\?sslmode=disable$/,
    ],
    [
      "PostgreSQL",
      (on) => on.addPostgres("db", { password: literal("p@${w}"), port: 6543 }),
      /^\$\{covey_service\.prod_service-db_\w+\.name\}--primary$/,
      /^postgresql:\/\/postgres:p%40%24%7Bw%7D@the-url\.uses\.internal:6543\/postgres\?sslmode=disable$/,
    ],
    [
      "a database with TLS",
      (on) => on.addPostgres("db", { parameters: { ssl: "on" } }).addDatabase("shop"),
      /"db--primary"/,
      /:5432\/shop$/,
    ],
    [
      "RabbitMQ",
      (on) => on.addRabbitMQ("bus"),
      /^\$\{covey_service\.prod_service-bus_\w+\.name\}$/,
      /^amqp:\/\/admin:\$\{.*rabbitmq\/bus.*\}@the-url\.uses\.internal:5672$/,
    ],
  ])("links to %s, deploys after it, and keeps its URL secret", (_what, add, link, url) => {
    const service = web((cluster) => ({ uses: { THE_URL: add(cluster) } }));
    const links = service["links"] as Record<string, string>;
    expect(links["the-url.uses.internal"]).toMatch(link);
    expect(service.secrets["THE_URL"]).toMatch(url);
    expect(service["secret_env"]).toEqual(["THE_URL"]);
    expect(service.env).toBeUndefined();
  });

  it("means the same as a link and a secret variable, in a job too", () => {
    const job = (props: Partial<ServiceProps>) =>
      synthesized((cluster) => cluster.addJob("it", { image: "web", ...props }))("job", "it");
    expect(job({ uses: { DB: own("db") }, links: { api: "api" }, secretEnv: { Z: "z" } })).toEqual(
      job({
        links: { api: "api", "db.uses.internal": "db" },
        secretEnv: { Z: "z", DB: "own://user:secret@db.uses.internal:1" },
      }),
    );
  });

  it("changes nothing for another order, and only its own entry for another name", () => {
    const [a, b] = [own("a"), own("b")];
    const before = web(() => ({ uses: { A: a, B: b } }));
    expect(web(() => ({ uses: { B: b, A: a } }))).toEqual(before);
    const renamed = web(() => ({ uses: { Z: a, B: b } }));
    expect(renamed.secrets["B"]).toBe(before.secrets["B"]);
    expect(renamed["links"]).toEqual({ "z.uses.internal": "a", "b.uses.internal": "b" });
  });

  it("gives each variable a valid host of its own", () => {
    const long = "A".repeat(63);
    const names = ["A_B", "a_b", "A-B", "A__B", "A.B", "_A_B", "_", "1", long, `${long}B`];
    const uses = Object.fromEntries(names.map((name) => [name, own("db")]));
    const hosts = Object.keys(web(() => ({ uses }))["links"] as object);
    expect(hosts).toHaveLength(names.length);
    for (const host of hosts)
      expect(host).toMatch(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.uses\.internal$/);
  });

  it("joins links and secrets that are known only later", () => {
    const service = web((_cluster, stack) => ({
      uses: { DB: own("db") },
      links: lateMap(stack, "links"),
      secretEnv: lateMap(stack, "more"),
    }));
    expect(service["links"]).toMatch(/merge\(var\.links, .*"db\.uses\.internal" = "db"/);
    expect(service["secret_env"]).toMatch(/keys\(merge\(var\.more, .*"DB" =/);
  });

  it.each(["env", "nodeEnv", "secretEnv", "secrets"])("refuses its variable in %s", (prop) => {
    const both = { uses: { DB: own("db") }, [prop]: { DB: "x" } };
    expect(() => web(() => both)).toThrow(
      `service 'web': 'DB' is in both uses and ${prop}; remove it from ${prop}`,
    );
    expect(web(() => ({ ...both, [prop]: {} }))["secret_env"]).toEqual(["DB"]);
  });

  it.each<[string, Props]>([
    [
      "give that link another name",
      () => ({ uses: { DB: own("a") }, links: { "DB.uses.internal": "b" } }),
    ],
    ["uses has 'MY URL', but a variable's name", () => ({ uses: { "MY URL": own("a") } })],
    ["uses.DB is a text; give the", () => ({ uses: { DB: "own://secret" as never } })],
    ["uses.DB has no URL", () => ({ uses: { DB: undefined as never } })],
    [
      "put a service into links",
      (on) => ({ uses: { API: on.addService("api", { image: "api" }) as never } }),
    ],
    ["write out each variable", (_on, stack) => ({ uses: lateMap(stack, "all") as never })],
  ])("refuses with: %s", (text, props) => {
    expect(() => web(props)).toThrow(text);
  });
});
