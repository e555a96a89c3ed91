import * as fc from "fast-check";
import type { LiveTask } from "../../contract";
import { namesBeside, occupancyOf, tileAt, tileTasks } from "./tiles";

function task(id: string, memMiB: number, role = "services"): LiveTask {
  return { id, service: id.charAt(0), memMiB, role } as LiveTask;
}

it("gives each task an area in proportion to its size, which no other task covers", async () => {
  const box = { x: 0, y: 0, width: 300, height: 100 };
  const sizes = fc.array(fc.integer({ min: 4, max: 4096 }), { minLength: 1, maxLength: 40 });
  await fc.assert(
    fc.property(sizes, (all) => {
      const total = all.reduce((sum, size) => sum + size);
      const tasks = all.map((size, index) => task(`${index % 3}.${index}`, size));
      const tiles = tileTasks(tasks, "memMiB", box);
      expect(tiles).toHaveLength(tasks.length);
      for (const { item, x, y, width, height } of tiles) {
        expect((width * height) / 30_000).toBeCloseTo(item.memMiB / total, 8);
        expect(tileAt(tiles, x + width / 2, y + height / 2)).toBe(item);
      }
    }),
  );
});

it("draws tasks that ask for nothing without dividing by zero", () => {
  const tiles = tileTasks([task("a", 0), task("b", 0)], "memMiB", {
    x: 0,
    y: 0,
    width: 8,
    height: 2,
  });
  expect(tiles.map(({ width }) => width)).toEqual([4, 4]);
});

it("counts as reserved only what the role's own tasks leave of it", () => {
  const reservations = [{ node: "n1", role: "eng", cpus: 0, memMiB: 300, diskMiB: 0 }];
  const tasks = [task("a", 100, "eng/web"), task("b", 200, "engine")];
  expect(occupancyOf({ total: 1000, used: 300, tasks, reservations }, "memMiB")).toEqual({
    total: 1000,
    used: 300,
    reserved: 200,
    free: 500,
  });
});

it("names the tasks of a node only while their tiles are slivers", () => {
  const tasks = [task("a.1", 64), task("b.1", 256), task("b.2", 256), task("c.1", 64)];
  const namesOn = (total: number) =>
    namesBeside(tasks, "memMiB", { total, used: 640, reserved: 0, free: total - 640 });
  expect(namesOn(65_536)).toMatchObject([
    { name: "b", count: 2 },
    { name: "a", count: 1 },
    { name: "c", count: 1 },
  ]);
  expect(namesOn(1024)).toEqual([]);
});
