import { aService } from "./a-service";
import { Driver, type Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

const service = (name: string, job = "migrate") => ({ ...config, name, before_update: job });
const waiting = { phase: "deploying", step: { job: "migrate", state: "running" } };
const failed = { phase: "deploying", step: { job: "migrate", state: "failed", run: "r1" } };
const namesPut = () => cluster.puts.map(({ name }) => name);

beforeEach(async () => {
  ({ cluster, config, terraform } = await aService());
});
afterEach(() => cluster.close());

async function failWeb(): Promise<void> {
  cluster.views = [waiting, failed];
  expect((await terraform.apply(service("web"))).error).toContain("has not started");
  // A put gets the first view, and a question about `web` the second.
  cluster.views = [{ phase: "running" }, failed];
}

test("a service that comes after its job has failed is not put, until the next deploy", async () => {
  await failWeb();
  const worker = await terraform.apply(service("worker"));
  expect(worker.error).toContain(
    "Service 'worker' was not deployed: Job 'migrate' must succeed first, and it has failed in this deploy, for service 'web'. Correct the cause and deploy again",
  );
  expect(worker.state).toBeUndefined();
  expect(namesPut()).toEqual(["web"]);
  expect((await new Driver("covey_service").apply(service("worker"))).error).toBe("");
});

test("the failure keeps a changed service as it is, but lets it scale", async () => {
  const worker = await terraform.apply(service("worker"));
  await failWeb();
  const changed = await terraform.apply({ ...service("worker"), image: "next" }, worker);
  expect(changed.error).toContain("was not deployed");
  expect(changed.state).toMatchObject({ image: "demo" });
  const scaled = await terraform.apply({ ...service("worker"), instances: 5 }, worker);
  expect(scaled).toMatchObject({ error: "", state: { instances: 5 } });
});

test("the failure does not concern a service with another job", async () => {
  await failWeb();
  expect((await terraform.apply(service("blog", "other"))).error).toBe("");
});

test("a service that comes after the job's success is put", async () => {
  cluster.views = [waiting, { phase: "running" }];
  for (const name of ["web", "worker"])
    expect((await terraform.apply(service(name))).error).toBe("");
  expect(namesPut()).toEqual(["web", "worker"]);
});
