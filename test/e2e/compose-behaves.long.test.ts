/**
 * Projects give the same answers under `docker compose up` and, imported and unedited, on two nodes,
 * unless a TODO says otherwise. Twenty run on a cluster without a network. Those and five whose ports
 * no file names run on a cluster with one. COVEY_TEST_PROJECTS=wiki,chat selects some of them.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Lab } from "../../scripts/lab/lab";
import { waitToPass } from "../../scripts/wait";
import { ComposeSide } from "./compose-behaves/compose-side";
import { CoveySide } from "./compose-behaves/covey-side";
import { supplyImages } from "./compose-behaves/host-docker";
import { type Answered, ask, enter, observe, type Observed } from "./compose-behaves/observe";
import { hasTodo, networkProbes, probeOf, titleOf } from "./compose-behaves/probes";
import { passwordMark, type Project, readProjects } from "./compose-behaves/projects";
import { expectDone } from "./terraform-project";

jest.setTimeout(1_800_000);

const projectsAtOnce = 5;
const clusters = [true, false]
  .map((hasNetwork) => ({
    title: hasNetwork ? "with a network" : "without a network",
    hasNetwork,
    projects: readProjects(process.env["COVEY_TEST_PROJECTS"], hasNetwork),
  }))
  .filter(({ projects }) => projects.length > 0);

function expectAnswers(observed: Observed, excused: Project["excused"] = {}): void {
  const lines = (answerOf: (one: Answered) => string): string[] =>
    Object.entries(observed).flatMap(([when, all]) =>
      all.map((one) => `${when}, ${titleOf(one)} => ${answerOf(one)}`),
    );
  expect(lines((one) => one.answer)).toEqual(lines((one) => excused[titleOf(one)] ?? one.expected));
}

describe.each(clusters)("$title", ({ hasNetwork, projects }) => {
  let folder: string;
  let lab: Lab;
  let compose: ComposeSide;
  let cluster: CoveySide;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "covey-behaves-"));
    lab = new Lab(join(folder, "lab"));
    await lab.up({ hosts: 3, diskMib: 16_384 });
    compose = new ComposeSide(lab.host("h3"));
    cluster = new CoveySide(lab, compose.host, folder, hasNetwork);
    await supplyImages(lab, compose.host, folder);
    await compose.install();
    for (const project of projects) {
      const probes = project.earlier?.map(probeOf);
      if (!probes) continue;
      const answers = await compose.whileUp(project, async () =>
        ask(await enter(compose, project), probes),
      );
      expectAnswers({ started: answers, recreated: [] });
    }
    await compose.copyProjects(folder);
  });

  afterAll(async () => {
    await lab.down();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Observes a few projects at a time before the tests of a block. Each test gets its own result or error. */
  function observeAll(one: (project: Project) => Promise<Observed>): typeof one {
    const results = new Map<Project, Promise<Observed>>();
    const resultOf: typeof one = (project) => {
      const result = results.get(project) ?? one(project);
      results.set(project, result);
      return result;
    };
    beforeAll(async () => {
      const queue = projects.values();
      const work = async (): Promise<void> => {
        for (const project of queue) await Promise.allSettled([resultOf(project)]);
      };
      await Promise.all(Array.from({ length: projectsAtOnce }, work));
    });
    return resultOf;
  }

  describe("the move", () => {
    it.each(projects)("imports $name, and prints no password", async (project) => {
      const printed = await cluster.import(project);
      expect(printed).not.toContain(passwordMark);
      if (project.needsNetwork) expect(printed).not.toContain("TODO");
    });

    it("deploys all projects to one cluster", async () => {
      const outcome = await cluster.deploy();
      expectDone(outcome);
      expect(outcome.text).not.toContain(passwordMark);
    });
  });

  describe("on Covey", () => {
    const observed = observeAll(async (project) => {
      // Fails at once for a project that was left out.
      cluster.summaryOf(project);
      if (project.earlier) await cluster.bringData(project);
      return observe(
        cluster,
        project,
        networkProbes(project, await compose.config(project)),
        project.excused,
      );
    });

    it.each(projects)(
      "$name gives Compose's answers, or has a TODO for each other one",
      async (project) => {
        const answers = await observed(project);
        expectAnswers(answers, project.excused);
        const differences = [...answers.started, ...answers.recreated].filter(
          (one) => one.answer !== one.expected,
        );
        const withTodo = differences.filter((one) => hasTodo(one, cluster.summaryOf(project)));
        expect(new Set(withTodo.map(titleOf))).toEqual(new Set(Object.keys(project.excused ?? {})));
      },
    );

    it("has a standing problem for each undeclared port, and for no other service or job", async () => {
      const expected = projects.flatMap(({ problem }): unknown =>
        problem ? expect.stringMatching(problem.map((word) => `(?=.*${word})`).join("")) : [],
      );
      // The problem ends five minutes after the last refused connection.
      for (const project of projects.filter(({ problem }) => problem)) {
        await cluster.recreate(project);
        await ask(
          await enter(cluster, project),
          networkProbes(project, await compose.config(project)),
        );
      }
      await waitToPass("the standing problems", { deadlineMs: 90_000, everyMs: 2000 }, async () => {
        const problems = (await cluster.covey.json("problems")).filter(
          ({ kind }) => kind === "service" || kind === "job",
        );
        expect(problems.map(({ name, message }) => `${name}: ${message}`)).toEqual(expected);
      });
    });
  });

  // Compose comes last, because its probes change the volumes from which Covey takes the earlier data.
  describe("under Compose", () => {
    const observed = observeAll(async (project) => {
      const network = networkProbes(project, await compose.config(project));
      return compose.whileUp(project, () => observe(compose, project, network));
    });

    it.each(projects)("$name gives the expected answers", async (project) => {
      expectAnswers(await observed(project));
    });
  });
});
