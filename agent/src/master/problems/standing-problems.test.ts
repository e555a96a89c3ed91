import { jobsFramework } from "../../frameworks/jobs/jobs";
import { standingProblems } from "./standing-problems";

test("no step searches two frameworks, even if neither has a problem", () => {
  const searched: string[] = [];
  const frameworks = ["services", "jobs", "volumes"].map((name) => {
    const problems = () => {
      searched.push(name);
      return [];
    };
    return { ...jobsFramework, name, problems };
  });
  const master = { nodes: () => [], commandsOf: () => ({}) as never, storeProblems: () => [] };
  const steps = standingProblems({ master, frameworks, consul: undefined });
  while (!steps.next().done) searched.push("pause");
  expect(searched.join(" ")).toContain("services pause jobs pause volumes");
});
