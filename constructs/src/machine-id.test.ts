import { App, DataResource, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Cluster, Host } from "./index";

type Values = Readonly<Record<"server" | "floating" | "variable", string>>;

function machineIdWith(hostOf: (values: Values) => Host): unknown {
  const stack = new TerraformStack(new App(), "stack");
  const addressOf = (id: string): string =>
    new DataResource(stack, id).getStringAttribute("output");
  const variable = new TerraformVariable(stack, "address", { type: "string" }).stringValue;
  const values = { server: addressOf("server"), floating: addressOf("floating"), variable };
  new Cluster(stack, "prod", { voters: 1 }).addNode("a", hostOf(values));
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
