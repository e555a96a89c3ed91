import { run } from "../command";
import { repository } from "../paths";

test("a measurement that waits only for the system clock still prints its figures", async () => {
  const program = `
    const { systemClock } = require("./agent/src/adapters/system/clock");
    const { measureSizes } = require("./scripts/bench/measure-sizes");
    measureSizes([7], (size) =>
      new Promise((resolve) => systemClock.after(50, () => resolve([{ name: "size", samples: [size] }]))),
    );`;
  const printed = await run(process.execPath, ["--import", "tsx", "--eval", program], {
    cwd: repository,
  });
  expect(JSON.parse(printed)).toEqual({ figures: [{ name: "size", samples: [7] }], isLast: true });
});
