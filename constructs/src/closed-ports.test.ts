import { App, TerraformStack } from "cdktf";
import { Cluster, Host, type ServicePort } from "./index";

function warnings(port: Partial<ServicePort>, host: Host, more = {}): unknown[] {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1, ...more });
  const ports = [{ name: "ssh", port: 22, ...port }];
  const { node } = cluster.scope("git").addService("web", { image: "gitea:1", ports });
  cluster.addNode("a", host);
  node.validate();
  return node.metadata.map(({ data }): unknown => data);
}

const server = Host.ssh("root@10.0.0.1");

it("a fixed port that the firewall closes gets a warning", () => {
  expect(warnings({ hostPort: 2222 }, server)).toEqual([
    expect.stringMatching(/^service 'git-web': port 'ssh' .*'public: true'.*'public: false'/),
  ]);
});

it.each<[string, Partial<ServicePort>, Host, object]>([
  ["is public", { hostPort: 2222, public: true }, server, {}],
  ["is meant to be closed", { hostPort: 2222, public: false }, server, {}],
  ["is not fixed", {}, server, {}],
  ["is on a server without a firewall", { hostPort: 2222 }, server, { firewall: false }],
  ["is on this machine", { hostPort: 2222 }, Host.local(), {}],
])("a port that %s gets none", (_, ...given) => {
  expect(warnings(...given)).toEqual([]);
});
