/**
 * Subjects that need only one node run one after another on the same cluster, because creating and
 * destroying it takes longer than many of their tests. jest's `-t` chooses one of them.
 */
import { readdirSync } from "node:fs";
import { run } from "../../scripts/command";
import { place, project } from "./shared-node/node";
// It is the first, because it counts what an empty node offers.
import "./shared-node/principal";
import "./shared-node/dns";
import "./shared-node/bad-input";
import "./shared-node/volume-data";
import "./shared-node/volumes";
import "./shared-node/one-offs";
// It is the last, because its schedule starts containers until the cluster is destroyed.
import "./shared-node/jobs";
import { expectDone } from "./terraform-project";

it("a cluster with a framework, a volume and jobs is destroyed without a trace", async () => {
  expectDone(await project.destroy());
  const filter = ["--filter", `label=covey.cluster=${place.name}`];
  expect(await run("docker", ["ps", "-aq", ...filter])).toBe("");
  expect(readdirSync(place.folder)).toEqual([]);
});
