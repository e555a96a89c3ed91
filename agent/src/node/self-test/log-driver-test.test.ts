import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { LogDriverTest } from "./log-driver-test";

const driver = { name: "syslog", options: {} };

function node(services: readonly string[] = []) {
  const clock = new VirtualClock();
  const tryDriver = jest.fn<Promise<string | undefined>, []>().mockResolvedValue(undefined);
  const engine = { tryDriver, servicesWithoutDriver: () => Promise.resolve(services) };
  return { clock, tryDriver, logs: new LogDriverTest(clock, engine, driver) };
}

test("a burst of tasks shares one trial, and an idle node tries every five minutes", async () => {
  const { clock, tryDriver, logs } = node();
  expect(await Promise.all([logs.usable(), logs.usable()])).toEqual([driver, driver]);
  for (let look = 0; look < 20; look++) {
    await clock.advanceSettled(15_000);
    await logs.check(false);
  }
  expect(tryDriver).toHaveBeenCalledTimes(2);
  expect(logs.results).toMatchObject([{ status: "ok" }]);
});

test("a task gets no driver that fails, and its service is named after the repair", async () => {
  const { clock, tryDriver, logs } = node(["web", "db", "web"]);
  tryDriver.mockResolvedValueOnce("connection refused");
  expect(await logs.usable()).toBeUndefined();
  await logs.check(false);
  expect(logs.results[0]?.message).toContain("(connection refused)");
  await clock.advanceSettled(15_000);
  await logs.check(false);
  expect(logs.results[0]?.message).toMatch(/run 'covey restart db', 'covey restart web'$/);
});

test("only the first task waits for a trial that hangs", async () => {
  const { clock, tryDriver, logs } = node();
  tryDriver.mockReturnValue(new Promise(() => undefined));
  const first = logs.usable();
  await clock.advanceSettled(20_000);
  expect([await first, await logs.usable()]).toEqual([undefined, undefined]);
  expect(tryDriver).toHaveBeenCalledTimes(1);
});

test("the warning stays short on a node with 500 services", async () => {
  const { logs } = node(Array.from({ length: 500 }, (_, index) => `web-${index}`));
  await logs.check(false);
  expect(logs.results[0]?.message).toMatch(/^.{1,800} 480 more$/);
});
