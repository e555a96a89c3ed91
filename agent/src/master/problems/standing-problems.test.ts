import type { BuiltInFramework } from "../../ports/framework";
import { standingProblems } from "./standing-problems";

test("no step searches two frameworks, even if neither has a problem", () => {
  const searched: string[] = [];
  const frameworks = ["services", "jobs", "volumes"].map((name) => {
    const problems = () => {
      searched.push(name);
      return [];
    };
    return { name, problems } as unknown as BuiltInFramework;
  });
  const master = { nodes: () => [], commandsOf: () => ({}) as never, storeProblems: () => [] };
  const steps = standingProblems({ master, frameworks, consul: undefined });
  while (!steps.next().done) searched.push("pause");
  expect(searched.join(" ")).toContain("services pause jobs pause volumes");
});
