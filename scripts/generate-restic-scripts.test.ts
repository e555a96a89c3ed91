import generated from "../agent/src/frameworks/volumes/restic/generated.json";
import { resticScripts } from "./generate-restic-scripts";

it("the agent has the present scripts of backups; `npm run generate` makes it so", () => {
  expect(generated).toEqual(resticScripts());
});
