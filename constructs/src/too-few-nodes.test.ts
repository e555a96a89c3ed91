import { App, TerraformStack } from "cdktf";
import { Cluster, type DataVolumeProps, Host, Size } from "./index";

/** The nodes are added after the volume. */
function said(nodes: readonly string[], props: Partial<DataVolumeProps>) {
  const cluster = new Cluster(new TerraformStack(new App(), "stack"), "prod", { voters: 1 });
  const { node } = cluster.addVolume("db", { size: Size.gibibytes(1), ...props });
  for (const [at, name] of nodes.entries())
    cluster.addNode(name, Host.ssh(`root@10.0.0.${at + 1}`));
  return { errors: node.validate(), warnings: node.metadata.map(({ data }): unknown => data) };
}

const text =
  "volume 'db' has 3 members, each of which needs a node of its own, but cluster 'prod' has 2: add 1 more with addNode, or lower members";

describe("a volume with more members than the cluster has nodes", () => {
  it("gets a warning", () => {
    expect(said(["a", "b"], { members: 3 })).toEqual({ errors: [], warnings: [text] });
  });

  it("is refused if its members wait for each other's names", () => {
    expect(said(["a", "b"], { members: 3, names: true })).toEqual({ errors: [text], warnings: [] });
  });

  it("passes once each member has a node", () => {
    expect(said(["a", "b", "c"], { members: 3, names: true })).toEqual({
      errors: [],
      warnings: [],
    });
  });
});
