import { aimFor } from "./heap";

function aimsFor(uses: [heapMb: number, cores: number][]) {
  let aim: ReturnType<typeof aimFor> = "size";
  return uses.map(([heapMb, cores]) => (aim = aimFor({ heapMb, cores }, aim)));
}

test("a heap that grows is tuned for speed, until it is clearly small again", () => {
  const aims = aimsFor([25, 40, 60, 40, 60, 25, 40].map((mb) => [mb, 0.01]));
  expect(aims).toEqual(["size", "size", "speed", "speed", "speed", "size", "size"]);
});

test("a small heap may grow only while the agent works", () => {
  const aims = aimsFor([0.02, 0.9, 0.6, 0.2].map((cores) => [25, cores]));
  expect(aims).toEqual(["size", "work", "work", "size"]);
});

test("a large heap is tuned for speed under work, too", () => {
  expect(aimsFor([25, 400, 40, 25].map((mb) => [mb, 1]))).toEqual([
    "work",
    "speed",
    "speed",
    "work",
  ]);
});
