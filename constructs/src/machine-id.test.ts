import {
  App,
  DataResource,
  TerraformResource,
  TerraformStack,
  TerraformVariable,
  Testing,
} from "cdktf";
import { Cluster, Host } from "./index";

type Values = Readonly<Record<"server" | "floating" | "variable", string>>;

function machineIdWith(hostOf: (values: Values, stack: TerraformStack) => Host): unknown {
  const stack = new TerraformStack(new App(), "stack");
  const addressOf = (id: string): string =>
    new DataResource(stack, id).getStringAttribute("output");
  const variable = new TerraformVariable(stack, "address", { type: "string" }).stringValue;
  const values = { server: addressOf("server"), floating: addressOf("floating"), variable };
  new Cluster(stack, "prod", { voters: 1 }).addNode("a", hostOf(values, stack));
  const { resource } = JSON.parse(Testing.synth(stack)) as {
    resource: { covey_node: Record<string, { machine_id?: string }> };
  };
  return Object.values(resource.covey_node)[0]?.machine_id;
}

const [server, floating] = ["${terraform_data.server.id}", "${terraform_data.floating.id}"];

it.each<[string, (values: Values) => Host, string | undefined]>([
  ["a target", (one) => Host.ssh(`root@${one.server}`), server],
  ["an address", (one) => Host.ssh("web-1", { address: one.server }), server],
  ["both", (one) => Host.ssh(one.floating, { address: one.server }), `${floating},${server}`],
  ["the program", (one) => Host.ssh(one.floating, { machineId: "i-1" }), "i-1"],
  ["nothing, if all is known", () => Host.ssh("10.0.0.1"), undefined],
  [
    "nothing, if an origin is hidden",
    (one) => Host.ssh(one.variable, { address: one.server }),
    undefined,
  ],
])("a node gets the id of its server from %s", (_, hostOf, id) => {
  expect(machineIdWith(hostOf)).toBe(id);
});

describe("a host that takes only a floating address", () => {
  /** As the classes that `cdktf get` makes. */
  class Bound extends TerraformResource {
    constructor(stack: TerraformStack, type: string, name: string, attributes: object = {}) {
      super(stack, name, { terraformResourceType: type });
      for (const [key, value] of Object.entries(attributes)) this.addOverride(key, value);
    }

    get id(): string {
      return this.getStringAttribute("id");
    }
  }

  type Tie = (stack: TerraformStack, server: Bound, address: Bound) => unknown;
  const own = "${aws_eip.ip.id}";
  const both = `${own},\${aws_instance.web.id}`;

  it.each<[string, Tie, string]>([
    ["the address names", (_, server, address) => address.addOverride("instance", server.id), both],
    ["names the address", (_, server, address) => server.addOverride("ip", address.id), both],
    [
      "a third resource ties to it",
      (stack, { id: server }, { id: address }) =>
        new Bound(stack, "aws_eip_association", "tie", { server, address }),
      both,
    ],
    [
      "shares it with another, so not",
      (stack, server, { id: ip }) => {
        server.addOverride("ip", ip);
        return new Bound(stack, "aws_instance", "other", { ip });
      },
      own,
    ],
  ])("also gets the id of the server that %s", (_, tie, id) => {
    const hostOf = (_values: Values, stack: TerraformStack): Host => {
      const address = new Bound(stack, "aws_eip", "ip");
      tie(stack, new Bound(stack, "aws_instance", "web"), address);
      return Host.ssh(address.getStringAttribute("public_ip"), { address: "10.0.0.1" });
    };
    expect(machineIdWith(hostOf)).toBe(id);
  });
});
