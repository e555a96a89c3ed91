/** The lines that `covey import` offers in comments. A unit test shows that an import prints these. */
import { offered } from "../agent/test/samples/offered-systems";
import { checkPrograms } from "./e2e/imported-programs";

it("each offered line type-checks and synthesizes", async () => {
  const programs = offered.map(({ title, lines }) => ({
    name: title,
    program: `import { type Cluster } from "covey";
export function add(cluster: Cluster): void {\n${lines.join("\n")}\n}`,
  }));
  const checked = await checkPrograms(programs);
  // The frame around the lines is not formatted.
  const errors = checked.flatMap(({ name, errors }) =>
    errors.filter((one) => !one.startsWith("Prettier")).map((one) => `${name}: ${one}`),
  );
  expect(errors).toEqual([]);
  for (const { resources } of checked) expect(resources).toHaveProperty("covey_volume");
}, 300_000);
