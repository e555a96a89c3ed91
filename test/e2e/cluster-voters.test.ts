/** `terraform apply` replaces a voter of a running cluster, and `covey` the keys of its mesh. */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { waitFor } from "../../scripts/wait";
import { expectDone } from "./terraform-project";
import { ThreeVoters } from "./three-voters";

jest.setTimeout(300_000);

describeWith("docker", dockerProbe, "a cluster of three voters", () => {
  const cluster = new ThreeVoters("moves", "127.78.11");
  const { project } = cluster;

  beforeAll(() => cluster.create());
  afterAll(() => cluster.remove());

  test("replaces a voter by one apply, and keeps its access keys and its store", async () => {
    const token = project.attributes("covey_cluster", "c")?.["token"];
    cluster.write(1, 2, 4);
    const changed = await project.apply();
    expectDone(changed);
    expect(changed.text).toMatch(/1 added, \d changed, 1 destroyed/);
    expect(changed.text).not.toContain("does not vote yet");
    expect(await cluster.covey("voters")).toMatch(/electorate [1-9]\d*\.\d+; wanted: n1, n2, n4\n/);
    expect(await cluster.covey("roles")).toMatch(/^kept +3/m);
    expect(project.attributes("covey_cluster", "c")?.["token"]).toBe(token);
    expectDone(await project.plan());
  });

  test("replaces the keys of its mesh", async () => {
    expect(await cluster.covey("keys", "rotate")).toContain("keys 1: all nodes get the new key");
    await waitFor({ what: "the old key to be gone", deadlineMs: 90_000, everyMs: 500 }, async () =>
      (await cluster.covey("keys")).includes("keys 3: all nodes have these keys"),
    );
    expect(await cluster.covey("status")).toMatch(/VOTERS +3 of 3 alive/);
  });
});
