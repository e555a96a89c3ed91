/**
 * Jobs on a cluster of one node: by schedule, after another job, on request, and before an update.
 * An update that fails leaves the old version running.
 */
import type { RunView } from "@covey/agent/contract";
import { run } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

/** Each look starts `covey`, which takes the processor from the jobs. */
const looks = { deadlineMs: 120_000, everyMs: 1000 };

/** The flood waits for the reader, so that the log rotates while it is followed. */
const loud =
  'seq 2; until [ -e /dev/shm/go ]; do sleep 0.1; done; seq 3 20000 | sed "s/$/ $(printf %0990d 0)/"';

/** It rotates twice, and does not fill. The stream of stderr may open late, and would warn of a full log. */
const roomyLog = { max_size_mib: 10, max_files: 4 };

function job(name: string, command: string, more: Record<string, unknown> = {}): unknown {
  const node = { depends_on: ["covey_node.n1"] };
  const access = "${covey_cluster.c.access_key}";
  const shell = ["sh", "-c", command];
  return { ...node, name, cluster: access, image: demoImage, command: shell, ...more };
}

function write(migration = "echo tables are ready", shop: Record<string, unknown> = {}): void {
  setResources("jobs", {
    covey_job: {
      ingest: job("ingest", "true", { schedule: "0 0 1 1 *" }),
      clean: job("clean", "sleep 1", { after: ["${covey_job.ingest.name}"] }),
      report: job("report", "echo $COVEY_RUN_TIME", {
        after: ["${covey_job.ingest.name}", "${covey_job.clean.name}"],
      }),
      huge: job("huge", "true", { memory_mib: 1_000_000, start_within_ms: 1000 }),
      loud: job("loud", loud, { keep: { output_kib: 0 }, container: { logs: roomyLog } }),
      asked: job("asked", 'echo "asked for $*"; exit 7', { retries: 0 }),
      migrate: job("migrate", migration),
    },
    covey_service: {
      shop: place.service({
        name: "shop",
        before_update: "${covey_job.migrate.name}",
        health: { tcp: true, port: "http", grace_ms: 1000, interval_ms: 500, max_failures: 2 },
        ...shop,
      }),
    },
  });
}

const { covey } = place;
const withoutRemarks = coveyCli({
  launch: async (words) => {
    const result = await covey.tries(...words);
    expect(result.stderr).toBe("");
    return result;
  },
});

function runs(name: string): Promise<RunView[]> {
  return withoutRemarks.json("runs", name);
}

/** The ids of the containers of this service or job. */
async function containers(of = "shop"): Promise<string[]> {
  const filter = ["--filter", `label=covey.cluster=${place.name}`, "--filter", `name=covey-${of}`];
  return (await run("docker", ["ps", "-q", ...filter])).trim().split("\n").sort();
}

describe("jobs", () => {
  beforeAll(async () => {
    write();
    expectDone(await project.apply());
  });

  it("run on request, with their output and their exit code", async () => {
    const { code, stdout } = await covey.tries("run", "asked", "--", "x", "monday");
    expect(stdout).toContain("asked for monday");
    expect(code).toBe(7);
  });

  it("follow a backfill with one run for each of its times, after all of their parents", async () => {
    const filled = await covey.tries(
      "backfill",
      "ingest",
      "--from",
      "2020-01-01",
      "--to",
      "2023-01-01",
    );
    expect(filled.code).toBe(0);
    const reports = await waitFor({ what: "three reports", ...looks }, async () => {
      const done = (await runs("report")).filter(({ state }) => state === "succeeded");
      return done.length >= 3 ? done.reverse() : undefined;
    });
    const said = await Promise.all(reports.map(({ id }) => covey.tries("logs", `report/${id}`)));
    expect(said.map(({ stdout }) => stdout.trim())).toEqual(
      [2020, 2021, 2022].map((year) => `${year}-01-01T00:00:00Z`),
    );
    const cleans = await runs("clean");
    for (const { round, startedMs } of reports) {
      const clean = cleans.find((one) => one.round?.run === round?.run);
      expect(clean?.endedMs).toBeLessThanOrEqual(startedMs ?? 0);
    }
  });

  it("fail with the cause when no node takes them in time", async () => {
    const { code, stderr } = await covey.tries("run", "huge");
    expect(code).not.toBe(0);
    expect(stderr).toMatch(/could not start within 1 s: n1: .*memory/);
  });

  it("show all of their output, though their log rotates", async () => {
    let shown = "";
    const running = covey.with({ onOutput: (text) => (shown += text) }).tries("run", "loud");
    await waitFor({ what: "the first lines", deadlineMs: 60_000, everyMs: 50 }, () =>
      Promise.resolve(/^2$/m.test(shown) || undefined),
    );
    await run("docker", ["exec", ...(await containers("loud")), "sh", "-c", ": >/dev/shm/go"]);
    const { code, stdout, stderr } = await running;
    const numbers = stdout.trimEnd().replaceAll(/ 0+$/gm, "").split("\n");
    const firstWrong = numbers.findIndex((text, index) => text !== String(index + 1));
    const seen = { code, lines: numbers.length, firstWrong, stderr };
    expect(seen).toEqual({
      code: 0,
      lines: 20_000,
      firstWrong: -1,
      stderr: expect.not.stringContaining("output") as string,
    });
  });

  describe("before an update", () => {
    it("keep the new version from starting if they fail: the old one stays, and the apply shows why", async () => {
      const before = await containers();
      write("echo no such table >&2; exit 3", { env: { VERSION: "2" } });
      const applied = await project.apply();
      expect(applied.code).toBe(1);
      expect(applied.text).toContain("no such table");
      expect(await containers()).toEqual(before);
      expect((await project.plan()).code).toBe(2);
    });

    it("let a version that crashes be rolled back: the last good one serves all the time", async () => {
      const before = await containers();
      write("true", { command: ["sh", "-c", "echo no configuration; exit 9"] });
      const applied = await project.apply();
      expect(applied.code).toBe(1);
      expect(applied.text).toContain("runs in its previous version");
      expect(applied.text).toContain("no configuration");
      expect(await containers()).toEqual(before);
    });
  });

  describe("on a schedule", () => {
    beforeAll(async () => {
      write("true");
      setResources("schedule", {
        covey_job: {
          tick: job("tick", "echo $COVEY_RUN", { schedule: "*/2 * * * * *", overlap: "queue" }),
          tock: job("tock", "true", { after: ["${covey_job.tick.name}"] }),
        },
      });
      expectDone(await project.apply());
    });

    it("run at their times, each once, and jobs that follow them run after them", async () => {
      const ended = await waitFor({ what: "three runs", ...looks }, async () => {
        const done = (await runs("tick")).filter(({ state }) => state === "succeeded");
        return done.length >= 3 ? done : undefined;
      });
      expect(new Set(ended.map(({ nominalMs }) => nominalMs)).size).toBe(ended.length);
      for (const { nominalMs, attempts } of ended) {
        expect(nominalMs % 2000).toBe(0);
        expect(attempts).toHaveLength(1);
      }
      const after = await waitFor({ what: "a run of tock", ...looks }, async () =>
        (await runs("tock")).find(({ state }) => state === "succeeded"),
      );
      expect(after.cause).toBe("after");
    });

    it("change nothing in the next plan", async () => {
      expectDone(await project.plan());
    });
  });
});
