/** The cluster of one node that the subjects in this folder share, and its Terraform project. */
import { OneNode } from "../one-node";
import { expectDone, TerraformProject } from "../terraform-project";

/** Resources by type and name. */
type Resources = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

jest.setTimeout(300_000);

// The gateway of the node's own Docker network: containers cannot reach loopback addresses.
export const place = new OneNode("shared", "10.78.31.1");
export const project = new TerraformProject();

const resources = {
  cpus: 2,
  memory_mib: 512,
  disk_mib: 1024,
  reserved: { "eng/spark": { cpus: 0.5 } },
};
const cluster: Resources = {
  covey_cluster: { c: place.cluster() },
  covey_node: { n1: place.node({ resources }) },
};
const bySubject = new Map<string, Resources>();

/** Replaces the resources of this subject in the configuration. Those of the others stay. */
export function setResources(subject: string, own: Resources): void {
  bySubject.set(subject, own);
  const all: Record<string, object> = {};
  for (const [type, named] of [cluster, ...bySubject.values()].flatMap((one) =>
    Object.entries(one),
  ))
    if (Object.keys(named).length > 0) all[type] = { ...all[type], ...named };
  project.write(all);
}

beforeAll(async () => {
  project.write(cluster);
  expectDone(await project.init());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});
