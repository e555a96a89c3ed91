import { jobSchema } from "./job";
import { serviceSchema } from "./service";

const on = { kind: "requests", each: 50 };
const scale = { min: 1, max: 5, on };
const report = { kind: "report", service: "bus", path: "/mail" };

function refusalOf(more: object): string | undefined {
  const [issue] =
    serviceSchema.safeParse({ name: "web", image: "web:1", ...more }).error?.issues ?? [];
  return issue && `${issue.path.join(".")}: ${issue.message}`;
}

it.each([
  { scale },
  { scale, yields: true },
  { scale: { min: 0, max: 3 }, yields: true },
  { scale: { min: 0, max: 3, on: report } },
])("takes %j", (more) => {
  expect(refusalOf(more)).toBeUndefined();
});

it.each([
  [{ scale, instances: 3 }, /^instances: contradicts scale.*leave out/],
  [{ scale, everywhere: true }, /^everywhere: contradicts scale/],
  [{ scale, exclusive: true }, /^exclusive: contradicts scale/],
  [{ scale, volumes: [{ volume: "data", target: "/data" }] }, /^volumes: contradict scale/],
  [{ yields: true }, /^yields: needs scale/],
  [{ scale: { ...scale, min: 6 } }, /^scale.min: 6 is more than max/],
  [{ scale: { ...scale, min: 0 } }, /^scale.min: 0 cannot work with requests/],
  [{ scale: { min: 1, max: 2 } }, /^scale.on: is missing/],
  [{ scale: { ...scale, on: { kind: "cpu", each: 70 } } }, /such as 0.7 for 70 %/],
  [{ scale: { ...scale, on: { kind: "report" } } }, /needs the service/],
  [{ scale: { ...scale, on: { ...on, path: "/x" } } }, /belong to a report/],
  [{ scale: { ...scale, on: { ...report, path: "@example.org/" } } }, /begins with '\/'/],
  [{ scale: { min: 0, max: 2, on: { ...report, service: "web" } } }, /no instance that reports/],
])("refuses %j", (more, why) => {
  expect(refusalOf(more)).toMatch(why);
});

it("refuses a job that yields but may not repeat", () => {
  const job = { name: "etl", image: "etl:1", yields: true };
  expect(jobSchema.safeParse(job).error?.issues[0]?.message).toContain("set mayRepeat");
  expect(jobSchema.safeParse({ ...job, mayRepeat: true }).success).toBe(true);
});
