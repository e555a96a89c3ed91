/** The names in `staging-eu` begin like those in `staging`, and a volume's jobs begin like neither. */
import { subjectOf } from "../../../src/cli/log-search";
import { inScope, wholeName } from "../../../src/cli/scopes";
import { mounting, VolumeCluster } from "../volume-cluster";

let cluster: VolumeCluster;

const client = {
  services: () => Promise.resolve([...cluster.world.services().services()]),
  jobs: () => Promise.resolve([...cluster.jobs.jobs()]),
  volumes: () => Promise.resolve([...cluster.volumes.volumes()]),
};

beforeAll(async () => {
  cluster = await new VolumeCluster("overlap", 3).start();
  for (const scope of ["staging", "staging-eu"]) {
    const backup = { repository: `/${scope}`, password: "p" };
    await cluster.declare(`${scope}-files`, { scope, backup });
    await cluster.world.put(mounting(`${scope}-web`, [`${scope}-files`], { scope }));
    await cluster.putJob({ name: `${scope}-report`, scope, image: "report:1" });
  }
  await cluster.putJob({
    name: "staging-tools",
    image: "t",
    env: { COVEY_VOLUME: "staging-files" },
  });
});

it.each(["staging", "staging-eu"])("lists in %s its own jobs and its volumes'", async (scope) => {
  expect(inScope(await client.jobs(), scope).map(({ spec }) => spec.name)).toEqual([
    `backup-${scope}-files`,
    `restore-${scope}-files`,
    `${scope}-report`,
  ]);
});

it("searches the logs of one scope only", async () => {
  expect(await subjectOf(client, undefined, "staging")).toEqual({
    names: "staging-*,backup-staging-files,restore-staging-files",
    except: "staging-eu-web,staging-eu-report,staging-tools",
  });
  expect(await subjectOf(client, undefined, "staging-eu")).toEqual({
    names: "staging-eu-*,backup-staging-eu-files,restore-staging-eu-files",
  });
});

it("takes the name of a volume's job as the scope's list shows it", async () => {
  const job = "backup-staging-files";
  expect(await subjectOf(client, job, "staging")).toEqual({ names: job });
  expect(await wholeName(client, "staging", job, {})).toBe(job);
  await expect(wholeName(client, "staging", "eu-web", {})).rejects.toThrow(
    `it has ${job}, report, restore-staging-files, web`,
  );
});
