import { join, resolve } from "node:path";
import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Host, Image } from "./index";

type Resources = Record<string, Record<string, Record<string, unknown>>>;

function synthesize(program: (cluster: Cluster) => void) {
  const app = Testing.app();
  const stack = new TerraformStack(app, "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1 });
  program(cluster);
  cluster.addNode("a", Host.local());
  const { resource } = JSON.parse(Testing.synth(stack)) as { resource: Resources };
  const all = (type: string) => Object.values(resource[type] ?? {});
  return { all, runsIn: join(App.of(stack).outdir, "stacks/stack") };
}

it("one image is one resource after the nodes, however many use it", () => {
  const { all, runsIn } = synthesize((cluster) => {
    const image = Image.build("./app", { args: { MODE: "prod" } });
    cluster.addService("web", { image });
    cluster.addJob("migrate", { image: Image.build("app/", { args: { MODE: "prod" } }) });
    cluster.addPostgres("db", { image, members: 1 });
  });
  const [built, ...others] = all("covey_image");
  expect(others).toEqual([]);
  expect(built).toMatchObject({
    name: "app",
    args: { MODE: "prod" },
    depends_on: [expect.stringMatching(/^covey_node\./)],
  });
  expect(built?.["folder"]).toMatch(/^\.\./);
  expect(resolve(runsIn, String(built?.["folder"]))).toBe(resolve("app"));
  const images = [...all("covey_service"), ...all("covey_job")].map(({ image }) => image);
  expect(images).toEqual(
    Array(3).fill(expect.stringMatching(/^\$\{covey_image\..*\.reference\}$/)),
  );
});

it.each([
  ["/srv/My App_2", {}, "my-app-2"],
  ["/srv/app", { target: "worker" }, "app-worker"],
  ["/srv/2024", {}, "app"],
  [`/srv/${"a".repeat(62)} b`, {}, "a".repeat(62)],
])("%s with %j is named %s", (folder, options, name) => {
  expect(Image.build(folder, options).name).toBe(name);
});

it("two different images of one name are refused, with the way out", () => {
  const twins = (cluster: Cluster): void => {
    cluster.addService("one", { image: Image.build("one/app") });
    cluster.addService("two", { image: Image.build("two/app") });
  };
  expect(() => synthesize(twins)).toThrow(/already has an image 'app', from one\/app; give one/);
  expect(() => Image.build("app", { name: "My App" })).toThrow(/image 'My App': a name is/);
});
