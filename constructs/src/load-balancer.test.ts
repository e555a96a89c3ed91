import { App, TerraformStack, Testing } from "cdktf";
import { selfSigned } from "../../scripts/self-signed";
import { Cluster, Constraint, Dns, Host, Size } from "./index";
import type { LoadBalancerProps } from "./index";

function cluster(name = "prod"): Cluster {
  return new Cluster(new TerraformStack(new App(), "stack"), name, { voters: 1 });
}

function synthesised(made: Cluster): Record<string, unknown> | undefined {
  made.addNode("a", Host.local());
  const { resource } = JSON.parse(Testing.synth(TerraformStack.of(made))) as {
    resource: Record<string, Record<string, Record<string, unknown>>>;
  };
  return Object.values(resource["covey_load_balancer"] ?? {})[0];
}

describe("a load balancer", () => {
  it("listens on all addresses with dns, and keeps the secret apart", () => {
    const made = cluster();
    const zone = { zone: "example.org", hostedZoneId: "Z1" };
    const front = made.addLoadBalancer("front", {
      listeners: [{ port: 443, service: "web" }],
      https: { domains: ["*.example.org", "example.org"] },
      dns: Dns.route53({ ...zone, accessKeyId: "id", secretAccessKey: "secret" }),
    });
    const { address, dns, dns_secret } = synthesised(made) ?? {};
    expect([address, dns, dns_secret, front.url()]).toEqual([
      "any",
      { provider: "route53", zone: "example.org", hosted_zone_id: "Z1", access_key_id: "id" },
      "secret",
      "https://example.org",
    ]);
  });

  it("says in Terraform what its props say, and comes after the nodes and the services it names", () => {
    const made = cluster();
    const web = made.addService("web", { image: "web", port: 80 });
    const db = made.addService("db", { image: "db", port: 5432 });
    made.addLoadBalancer("front", {
      listeners: [
        {
          port: 80,
          service: web,
          sticky: true,
          rules: [{ host: "*.a.org", path: "/db", service: db }],
        },
        { port: 5432, mode: "tcp", service: "other", balance: "source" },
      ],
      instances: 2,
      memory: Size.mebibytes(256),
      stats: { port: 8404, login: { user: "ops", password: "secret" } },
      constraints: [Constraint.like("edge", "yes")],
    });
    expect(synthesised(made)).toMatchObject({
      name: "front",
      instances: 2,
      memory_mib: 256,
      listeners: [
        {
          port: 80,
          service: "web",
          sticky: true,
          rules: [{ host: "*.a.org", path_prefix: "/db", service: "db" }],
        },
        { port: 5432, mode: "tcp", service: "other", balance: "source" },
      ],
      stats: { port: 8404, user: "ops", password: "secret" },
      constraints: [{ attribute: "edge", operator: "LIKE", value: "yes" }],
      depends_on: [
        expect.stringMatching(/^covey_service.*web/),
        expect.stringMatching(/^covey_service.*db/),
        expect.stringMatching(/^covey_node\./),
      ],
    });
  });

  it("runs everywhere in place of a number of instances, and refuses both together", () => {
    const made = cluster();
    const props = { listeners: [{ port: 80, service: "web" }], everywhere: true };
    made.addLoadBalancer("front", props);
    expect(() => made.addLoadBalancer("both", { ...props, instances: 2 })).toThrow(
      "load balancer 'both': everywhere runs one instance on each node, so you cannot also set instances (2); leave out one of the two",
    );
    const resource = synthesised(made);
    expect(resource).toMatchObject({ name: "front", everywhere: true });
    expect(resource).not.toHaveProperty("instances");
  });

  it("names 127.0.0.1 for a listener on loopback", () => {
    const listeners = [{ port: 8080, service: "web", loopback: true }];
    const front = cluster().addLoadBalancer("front", { listeners });
    expect(front.url()).toBe("http://127.0.0.1:8080");
    expect(JSON.stringify(front.resource.toTerraform())).toContain('"loopback":true');
  });

  it("says where it is found", () => {
    const front = cluster().addLoadBalancer("front", {
      listeners: [
        { port: 80, service: "web" },
        { port: 5432, mode: "tcp", service: "db" },
      ],
    });
    expect(front).toMatchObject({ hostname: "front.service.consul", ports: [80, 5432] });
    expect(front.url()).toBe("http://front.service.consul:80");
    expect(front.url(5432)).toBe("tcp://front.service.consul:5432");
    expect(() => front.url(81)).toThrow(/does not listen on port 81; it has 80, 5432/);
  });

  it.each([
    [[443], {}, "https://shop.test"],
    [[80], { port: 8443 }, "https://shop.test:8443"],
    [[80, 443], {}, "http://front.service.consul:80"],
  ])("with HTTPS, listeners on %j and %j is at %s", (ports, more, url) => {
    const listeners = ports.map((port) => ({ port, service: "web" }));
    const https = { domains: ["shop.test"], ...more };
    expect(cluster().addLoadBalancer("front", { listeners, https }).url()).toBe(url);
  });

  it.each([
    [["*.notes.test", "notes.test"], "https://notes.test"],
    [["notes.test", "*.service.consul"], "https://front.service.consul"],
    [["*.notes.test"], "https://front.service.consul"],
  ])("with own certificates for %j is at %s", (hosts, url) => {
    const https = { certificates: hosts.map((host) => selfSigned(host)) };
    const listeners = [{ port: 443, service: "web" }];
    expect(cluster().addLoadBalancer("front", { listeners, https }).url()).toBe(url);
  });

  it("passes on its limits, and how it speaks to services", () => {
    const made = cluster();
    const rules = [{ path: "/a", service: "api", http2: false }];
    made.addLoadBalancer("front", {
      listeners: [{ port: 80, service: "web", http2: true, stripAuthorization: true, rules }],
      serverTimeoutMs: 1,
      streamTimeoutMs: 2,
      maxHeaderBytes: 32_768,
      retries: 0,
      repeatRequests: false,
    });
    expect(synthesised(made)).toMatchObject({
      listeners: [{ http2: true, strip_authorization: true, rules: [{ http2: false }] }],
      server_timeout_ms: 1,
      stream_timeout_ms: 2,
      max_header_bytes: 32_768,
      retries: 0,
      repeat_requests: false,
    });
  });

  const service = "web";
  it.each<[Partial<LoadBalancerProps>, RegExp]>([
    [{ listeners: [] }, /has no listeners; add at least one/],
    [{ listeners: [{ port: 0, service }] }, /port is 0, must be 1 to 65535/],
    [{ listeners: [{ port: 80 }] }, /listener 80 has no service and no rules; name/],
    [
      {
        listeners: [
          { port: 80, service },
          { port: 80, service },
        ],
      },
      /port 80 is used twice; give/,
    ],
    [{ stats: { port: 80 } }, /port 80 is used twice/],
    [{ instances: -1 }, /instances is -1, must be/],
    [{ listeners: [{ port: 80, service: "Web" }] }, /service 'Web': a name is/],
  ])("%j is refused", (props, why) => {
    expect(() =>
      cluster().addLoadBalancer("front", { listeners: [{ port: 80, service }], ...props }),
    ).toThrow(why);
  });

  it("cannot have hosts, paths and cookies where there are only bytes", () => {
    const front = (listener: object) => () =>
      cluster().addLoadBalancer("front", { listeners: [listener as { port: number }] });
    expect(front({ port: 1, mode: "tcp", service, sticky: true })).toThrow(/remove sticky/);
    expect(front({ port: 1, service, rules: [{ service }] })).toThrow(/no host and no path/);
    const bytes = { port: 1, mode: "tcp", service } as const;
    // @ts-expect-error: the compiler says so, too.
    const refused: LoadBalancerProps = { listeners: [{ ...bytes, sticky: true }] };
    expect(refused.listeners).toHaveLength(1);
  });

  it("is a service among services, and balances those of its own cluster", () => {
    const made = cluster();
    made.addService("web", { image: "web" });
    const listeners = [{ port: 80, service }];
    made.addLoadBalancer("front", { listeners });
    expect(() => made.addLoadBalancer("web", { listeners })).toThrow(/already has a service 'web'/);
    expect(() => made.addService("front", { image: "x" })).toThrow(/has a load balancer 'front'/);
    const alien = cluster("other").addService("alien", { image: "x" });
    expect(() => made.addLoadBalancer("b", { listeners: [{ port: 80, service: alien }] })).toThrow(
      /'alien' belongs to another cluster/,
    );
  });
});

describe("the front door", () => {
  const front = (props: LoadBalancerProps | undefined) => {
    const made = cluster();
    made.addLoadBalancer("front", props);
    return synthesised(made);
  };

  it.each<[LoadBalancerProps | undefined, object]>([
    [undefined, { https: {}, listeners: [{ port: 443 }] }],
    [{ https: { email: "a@b.org" } }, { https: { email: "a@b.org" }, listeners: [{ port: 443 }] }],
    [{ https: false }, { listeners: [{ port: 80 }] }],
    [{ address: "node" }, { address: "node", https: {} }],
    [{ errorAlert: false }, { error_alert: { enabled: false } }],
  ])("with %j serves all domains on all addresses", (props, expected) => {
    const resource = front(props);
    expect(resource).toMatchObject({ serves_domains: true, address: "any", ...expected });
    expect(resource).not.toHaveProperty("instances");
    expect(resource?.["https"] === undefined).toBe(props?.https === false);
  });

  it.each<LoadBalancerProps>([
    { servesDomains: true },
    { listeners: [{ port: 80, service: "web" }] },
  ])("is not one with %j, which gets no public address and no HTTPS", (props) => {
    expect(front(props)).not.toHaveProperty("address");
    expect(front(props)).not.toHaveProperty("https");
  });
});

describe("domains", () => {
  it.each([
    [{}, 80],
    [{ https: {} }, 443],
    [{ https: { port: 8443 } }, 8443],
  ])("need no listener of a load balancer with %j", (props, port) => {
    const made = cluster();
    made.addLoadBalancer("front", { servesDomains: true, ...props });
    expect(synthesised(made)).toMatchObject({ serves_domains: true, listeners: [{ port }] });
  });

  const service = (...domains: string[]) =>
    cluster().addService("web", { image: "web", port: 80, domains });

  it("are taken as people type them", () => {
    const typed = ["Shop.Example.org.", "https://shop.example.org/", " bücher.example.org"];
    expect(service(...typed).resource.domainsInput).toEqual([
      "shop.example.org",
      "xn--bcher-kva.example.org",
    ]);
  });

  it.each([
    ["*.example.org", "has a wildcard"],
    ["example.org/shop", "write 'example.org'"],
    ["example.org:8443", "write 'example.org'"],
    ["a.org, b.org", "is no host name"],
  ])("refuse %s", (domain, why) => {
    expect(() => service(domain)).toThrow(why);
  });
});
