import { TerraformStack, Testing } from "cdktf";
import { Cluster } from "./cluster";

let stack: TerraformStack;
let cluster: Cluster;

beforeEach(() => {
  stack = new TerraformStack(Testing.app(), "shop");
  cluster = new Cluster(stack, "shop", { voters: 1 });
});

it("tells the provider which service has each domain and path", () => {
  const common = { image: "web", port: 80, domains: ["Shop.example.org"] };
  const web = cluster.addService("web", { ...common, redirectFrom: ["https://WWW.example.org/"] });
  cluster.addService("blog", { ...common, path: "/blog/" });
  cluster.addService("late", { ...common, domains: [web.resource.id] });
  expect(web.resource.redirectFromInput).toEqual(["www.example.org"]);
  expect(JSON.parse(Testing.synth(stack))).toHaveProperty("provider.covey", [
    { domains: { "shop.example.org": "web", "shop.example.org/blog": "blog" } },
  ]);
});

it("takes no file's name for the page", () => {
  const props = { image: "web", port: 80, domains: ["a.example"], unavailablePage: "./503.html" };
  expect(() => cluster.addService("web", props)).toThrow('readFileSync("./503.html", "utf8")');
});

it("leads a listener and a rule to a port of the service, which must exist", () => {
  const ports = ["main", "admin"].map((name, at) => ({ name, port: 80 + at }));
  const service = cluster.addService("web", { image: "web", ports });
  const add = (name: string, servicePort: string) =>
    cluster.addLoadBalancer(name, {
      listeners: [
        { port: 80, service, servicePort, rules: [{ path: "/a", service, servicePort: "main" }] },
      ],
    });
  expect(add("front", "admin").resource.listenersInput).toMatchObject([
    { service: "web--admin", rules: [{ service: "web" }] },
  ]);
  expect(() => add("other", "metrics")).toThrow("choose one of: main, admin");
});

describe("a program that runs without a type check", () => {
  const add = (props: object) => () =>
    cluster.addService("web", { image: "web", port: 80, ...props });

  it.each([
    ...["domains", "redirectFrom", "command", "tags", "sharedWith", "constraints", "volumes"].map(
      (prop) => [prop, { [prop]: "shop.org" }] as const,
    ),
    ...["entrypoint", "aliases", "dnsSearch", "devices", "capAdd", "capDrop"].map(
      (prop) => [prop, { container: { [prop]: "shop.org" } }] as const,
    ),
  ])("is told that %s is a list, and no text falls into letters", (prop, props) => {
    expect(add(props)).toThrow(`${prop} is "shop.org", but must be a list`);
  });

  it("is told that a job's after is a list", () => {
    const props: object = { after: "load" };
    expect(() => cluster.addJob("report", { image: "a", ...props })).toThrow(
      'after is "load", but',
    );
  });

  it.each(["1.2.3", "7", "0x7f.1", "010.0.0.1", "a.org\nb.org", "a\t.org", "a.org b.org"])(
    "gets no other domain than it has typed for %j",
    (domain) => {
      expect(add({ domains: [domain] })).toThrow(
        /^service 'web': domains: the domain '.*' is no host name/,
      );
    },
  );
});
