/**
 * Programs of `covey import marathon` with the real Terraform: they plan, users' text arrives
 * unchanged, and an app that fetches its files runs behind its load balancer.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import * as fc from "fast-check";
import { marathonProgram } from "../../agent/src/compat/import/marathon/marathon-program";
import { checkPrograms, type ProgramToCheck } from "./imported-programs";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(600_000);

function imported(json: unknown): ProgramToCheck {
  return { name: "apps", program: marathonProgram({ name: "apps.json", json }).program };
}

const signs = [
  ...Array.from("$%{}\"'`\\\n\r\t ~ä😀\u2028"),
  "${",
  "%{",
  "$${",
  "*/",
  "${var.a}",
  "$PORT0",
];
const text = fc.string({
  unit: fc.constantFrom(...signs),
  minLength: 1,
  maxLength: 24,
  size: "max",
});

test("any text reaches the planned service unchanged, also beside a password", async () => {
  const texts = await fc.sample(text, { seed: 37, numRuns: 40 });
  const apps = texts.map((one, index) => ({
    id: `a${index}`,
    args: [one],
    env: { PLAIN: one, URL: `${one} db://a:hunter@b ${one}` },
    labels: { note: one },
    container: { docker: { image: "a:1" } },
    healthChecks: [{ protocol: "COMMAND", command: { value: one } }],
    [`unknown ${one}`]: true,
  }));
  const program = { ...imported(apps), values: { a0_url_password: "hunter" } };
  expect(program.program).not.toContain("hunter");
  const [checked] = await checkPrograms([program], { plan: true });
  expect(checked?.errors).toEqual([]);
  for (const [index, one] of texts.entries())
    expect(checked?.planned["covey_service"]?.[`a${index}`]).toMatchObject({
      command: [one],
      env: { PLAIN: one },
      secrets: { URL: `${one} db://a:hunter@b ${one}` },
      labels: { note: one },
      health: { command: ["/bin/sh", "-c", one] },
    });
});

test("volumes, secrets, Docker's parameters and listeners plan", async () => {
  const options = [
    "add-host=a:10.0.0.1",
    "ulimit=nofile=1:2",
    "shm-size=1g",
    "log-driver=syslog",
    "log-opt=tag=a",
    "tmpfs=/t:size=8m",
  ];
  const parameters = options.map((one) => ({
    key: one.split("=", 1).join(""),
    value: one.replace(/^.*?=/, ""),
  }));
  const app = {
    id: "/null",
    instances: 3,
    secrets: { key: { source: "/tls/key" } },
    ports: [10_000, 10_001],
    labels: { HAPROXY_GROUP: "internal", HAPROXY_1_VHOST: "a.org", HAPROXY_1_STICKY: "true" },
    container: {
      docker: { image: "a:1", parameters, pullConfig: { secret: "key" } },
      volumes: [
        { containerPath: "data", persistent: { size: 100 } },
        { containerPath: "key.pem", secret: "key" },
      ],
    },
  };
  const [checked] = await checkPrograms([imported(app)], { plan: true });
  expect(checked?.errors).toEqual([]);
  expect(checked?.planned).toMatchObject({
    covey_volume: { "null-data": { members: 3, size_mib: 100 } },
    covey_service: {
      null: {
        secrets: { key: "value-of-null_key_file" },
        container: { extra_hosts: { a: "10.0.0.1" }, shm_mib: 1024 },
      },
    },
    covey_load_balancer: {
      "lb-internal": { listeners: [{ port: 80 }, { port: 10_000 }, { port: 10_001 }] },
    },
  });
});

describeWith("docker", dockerProbe, "an app without an image", () => {
  const node = new OneNode("e2e-marathon-import", "127.78.237.9");
  const project = new TerraformProject();
  const files = createServer((_, response) =>
    response.end('#!/bin/sh\necho "$MARATHON_APP_ID $TEXT"\n'),
  );

  afterAll(async () => {
    await project.destroy();
    project.remove();
    node.remove();
    files.close();
  });

  test("changes and runs a fetched file, answers for its host, and the next plan is empty", async () => {
    await once(files.listen(0, node.address), "listening");
    const app = {
      id: "/shop/web",
      cpus: 0.1,
      cmd: "chmod +x page && ./page > index.html && exec httpd -f -p ${PORT0}",
      uris: [`http://${node.address}:${(files.address() as AddressInfo).port}/page`],
      env: { TEXT: "${a} %{b} 'c'" },
      labels: { HAPROXY_GROUP: "external", HAPROXY_0_VHOST: "shop.test" },
      healthChecks: [{ intervalSeconds: 1 }],
    };
    const [{ resources } = { resources: {} as never }] = await checkPrograms([imported(app)]);
    const cluster = "${covey_cluster.c.access_key}";
    const web = { ...resources["covey_service"]?.["shop-web"], cluster, image: demoImage };
    const front = {
      ...resources["covey_load_balancer"]?.["lb-external"],
      cluster,
      image: haproxyImage,
    };
    project.write({
      covey_cluster: { c: node.cluster() },
      covey_node: { n1: node.node() },
      covey_service: { web: { ...web, depends_on: ["covey_node.n1"] } },
      covey_load_balancer: { front: { ...front, depends_on: ["covey_service.web"] } },
    });
    expectDone(await project.init());
    expectDone(await project.apply());
    const ask = async (host: string): Promise<string> =>
      (
        await attempt("curl", [
          "-s",
          "--noproxy",
          "*",
          "-w",
          "%{http_code}",
          "-H",
          `Host: ${host}`,
          node.address,
        ])
      ).stdout;
    expect(await ask("shop.test")).toBe("/shop/web ${a} %{b} 'c'\n200");
    expect(await ask("other.test")).toMatch(/404$/);
    expectDone(await project.plan());
  });
});
