import { driverOfTask, refusalOfDriver } from "./log-driver";

const sent = { mode: "non-blocking", "cache-disabled": "false" };

test.each([
  ["syslog", {}, { ...sent, tag: "web.1" }],
  ["syslog", { tag: "own", mode: "blocking" }, { ...sent, tag: "own", mode: "blocking" }],
  ["gcplogs", {}, sent],
  ["local", {}, {}],
])("the driver %s with %j gives a task %j", (name, options, all) => {
  const given = driverOfTask({ name, options }, "web.1").options;
  expect(Object.fromEntries(given.map((one) => [one.name, one.value]))).toEqual(all);
});

test("Docker's refusal loses tokens and the passwords in URLs", () => {
  const said = '(HTTP code 400) unexpected - s3cret fails at "https://me:p@ss@logs.test/in" ';
  expect(refusalOfDriver(said, { name: "splunk", options: { "splunk-token": "s3cret" } })).toBe(
    '[secret] fails at "https://[secret]@logs.test/in"',
  );
});
