/** The README's demo, which is kept for a look around and then taken down. */
import { readFileSync } from "node:fs";
import type { TaskView } from "@covey/agent/contract";
import { attempt } from "../../scripts/command";
import { coveyCli } from "../../scripts/covey";
import { findRemains } from "../../scripts/demo/remains";
import { repository } from "../../scripts/paths";
import { Demo, options, words } from "./demo-process";

/** Runs `covey` with the addresses and files that a kept demo has written down. */
function coveyOf(demo: Record<string, string | string[]>) {
  const env = {
    COVEY_API: [demo["api"]].flat().join(","),
    COVEY_TOKEN_FILE: String(demo["token_file"]),
    COVEY_CA_FILE: String(demo["ca_file"]),
  };
  return coveyCli({ cwd: options.cwd, env });
}

/** Asks each instance from a container on another node, which finds it by name. */
async function askedFromWithin(tasks: readonly TaskView[]): Promise<string[]> {
  const answers = tasks.map(async ({ id, address, ports }, index) => {
    const other = tasks[(index + 1) % tasks.length];
    const inside = ["exec", `covey-${other?.id ?? id}`];
    const found = await attempt("docker", [...inside, "nslookup", "web.service.consul"]);
    expect(found.stdout).toContain(address);
    const url = `http://${address}:${ports[0]?.hostPort ?? 0}/`;
    const page = await attempt("docker", [...inside, "wget", "-q", "-O", "-", url]);
    return page.stdout;
  });
  return Promise.all(answers);
}

describe("npm run demo", () => {
  it("with --keep refuses a second demo, writes down how to reach the cluster, and removes it with --down", async () => {
    const kept = new Demo("--keep");
    await kept.says(/cdktf deploy/);
    const second = await attempt(process.execPath, words, options);
    expect(second.code).toBe(1);
    expect(second.stderr).toMatch(/a demo runs already, as process \d+/);
    const code = await kept.end();
    expect(code === 0 ? "ok" : kept.text).toBe("ok");
    const written = JSON.parse(readFileSync(`${repository}/.covey/demo.json`, "utf8")) as Record<
      string,
      string | string[]
    >;
    expect(Object.keys(written).sort()).toEqual(["api", "ca_file", "dns", "example", "token_file"]);
    const [address, port] = String(written["dns"]).split(":");
    const asked = ["+short", "-p", port ?? "", `@${address ?? ""}`, "web.service.consul"];
    const dug = await attempt("dig", asked, options);
    expect(dug.stdout.trim().split("\n")).toHaveLength(3);
    const covey = coveyOf(written);
    const tasks = await covey.json("tasks", "web");
    expect(tasks).toHaveLength(4);
    for (const { id } of tasks)
      expect(await covey("logs", id, "--tail", "1")).toBe(`hello from ${id}\n`);
    for (const { id } of tasks)
      expect(await covey("exec", id, "cat", "/www/index.html")).toBe(`hello from ${id}\n`);
    const used = await covey("top", "web");
    for (const { id, node } of tasks)
      expect(used).toMatch(
        new RegExp(`${id} +web +${node} +\\d\\.\\d\\d +\\d+\\.\\d MiB +32 MiB +\\d`),
      );
    for (const answer of await askedFromWithin(tasks)) expect(answer).toMatch(/^hello from web\./);
    const again = await attempt(process.execPath, words, options);
    expect(again.code).toBe(1);
    expect(again.stderr).toMatch(/--down/);
    const down = await attempt(process.execPath, [...words, "--down"], {
      ...options,
      deadlineMs: 120_000,
    });
    expect(down.code === 0 ? "ok" : down.stderr).toBe("ok");
    expect(await findRemains()).toEqual([]);
  }, 300_000);
});
