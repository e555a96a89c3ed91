import { aimFor } from "./heap";

test("a heap that grows is tuned for speed, until it is clearly small again", () => {
  let aim: ReturnType<typeof aimFor> = "size";
  const aims = [25, 40, 60, 40, 60, 25, 40].map((mb) => (aim = aimFor(mb, aim)));
  expect(aims).toEqual(["size", "size", "speed", "speed", "speed", "size", "size"]);
});
