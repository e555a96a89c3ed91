/** A volume on one real node, and what replicated programs need: names and a token for Consul. */
import { Resolver } from "node:dns/promises";
import { attempt } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const named = `covey-e2e-vols-${process.pid}`;
const cluster = "${covey_cluster.c.access_key}";
const volume = "${covey_volume.data.name}";
const mounts = [
  { volume, target: "/data" },
  { volume, target: "/note", subpath: "note", read_only: true },
  { volume, target: "/bin", subpath: "./image/bin/", copy_from_image: true },
];
const web = place.service({ cpus: 0.5, command: ["httpd", "-f", "-p", "80", "-h", "/data"] });

const covey = place.covey.with({ deadlineMs: 120_000 });
const inside = (script: string) => covey("exec", "web", "sh", "-c", script);

// This runs after the cluster is destroyed, when no container has the volume.
afterAll(() => attempt("docker", ["volume", "rm", named]));

describe("a service with a volume", () => {
  it("adopts the Docker volume of a running service, keeps a former default image, and the next plan is empty", async () => {
    const container = { volumes: [{ source: named, target: "/data" }] };
    setResources("volumes", { covey_service: { web: { ...web, container } } });
    expectDone(await project.apply());
    await inside("echo from before > /data/note");
    const data = {
      name: "data",
      cluster,
      size_mib: 32,
      adopt: named,
      names: true,
      depends_on: ["covey_node.n1"],
      on_destroy: "delete",
      delete_after_ms: 0,
    };
    const dns_names = [{ name: "leader", check: { kind: "http", port: "http", path: "/leads" } }];
    const command = ["sh", "-c", "! cat /data/complaint 2>/dev/null"];
    const check = { kind: "command", command, timeout_ms: 10_000, min_failures: 1 };
    const problems = [{ name: "complaint", check }];
    // The new default does not exist, so the apply would fail if the service took it.
    const kept = { ...web, image: "covey-demo:next-default", former_images: [web["image"]] };
    const image = "${covey_service.web.image}";
    const read = { name: "read", cluster, image, command: ["cat", "/data/note", "/note"] };
    setResources("volumes", {
      covey_volume: { data },
      covey_service: { web: { ...kept, volumes: mounts, dns_names, problems, consul_token: true } },
      covey_job: {
        read: { ...read, volumes: mounts.slice(0, 2).map((one) => ({ ...one, snapshot: true })) },
      },
    });
    expectDone(await project.apply());
    expect(await inside("cat /data/note; echo $COVEY_MEMBER")).toBe("from before\n0\n");
    expect(project.attributes("covey_job", "read")).toMatchObject({ image: web["image"] });
    const plan = await project.plan();
    expectDone(plan);
    expect(plan.text).toContain("Service 'web' stays on");
  });

  it("mounts a file of the volume, and a subfolder with the image's files", async () => {
    expect(await inside("/data/image/bin/busybox cat /note")).toBe("from before\n");
  });

  it("has a name for each member, and one that follows a check", async () => {
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers([place.address]);
    const resolve = (name: string) => resolver.resolve4(`web--${name}.service.consul`);
    const found = (name: string) =>
      waitFor({ what: name, deadlineMs: 30_000 }, () => resolve(name));
    expect(await found("0")).toEqual([place.address]);
    expect(await resolver.resolve4("data--at-0.service.consul")).toEqual([place.address]);
    await expect(resolve("leader")).rejects.toThrow("web--leader");
    await inside(": > /data/leads");
    expect(await found("leader")).toEqual([place.address]);
  });

  it("has a standing problem that its own check reports", async () => {
    await inside("echo the disk hums > /data/complaint");
    const wait = { what: "the problem", deadlineMs: 30_000, everyMs: 500 };
    const line = await waitFor(
      wait,
      async () => /.*the disk hums/.exec(await covey("problems"))?.[0],
    );
    expect(line).toContain("web");
    await inside("rm /data/complaint");
  });

  it("has a token for its own keys in Consul, and for no others", async () => {
    const secrets = await inside(
      "cd /run/secrets; for s in url prefix token; do cat consul-$s; echo; done",
    );
    const [url, prefix, token = ""] = secrets.split("\n");
    const ask = async (method: string, key: string) =>
      (await fetch(`${url}/v1/kv/${key}`, { method, headers: { "x-consul-token": token } })).status;
    expect(await ask("PUT", `${prefix}lock`)).toBe(200);
    expect(await ask("PUT", `covey-services/${place.name}/other/lock`)).toBe(403);
    expect(await ask("GET", `covey/${place.name}/services/web`)).toBe(403);
  });

  it("lets a job read a snapshot, and goes back to one", async () => {
    expect(await covey("run", "read")).toContain("from before");
    const sum = await inside(
      "busybox head -c 8000000 /dev/urandom | tee /data/large | busybox md5sum",
    );
    const [, id = ""] = /snapshot (\w+):/.exec(await covey("volumes", "snapshot", "data")) ?? [];
    await inside("echo a mistake > /data/large");
    expect(await covey("volumes", "restore", "data", "--snapshot", id)).toContain("old copy");
    expect(await inside("busybox md5sum < /data/large")).toBe(sum);
  });

  it("keeps its node from being replaced", async () => {
    expect((await project.apply("-replace=covey_node.n1")).text).toContain("still has volumes");
  });
});
