import { eachTaskKey, provisionOf, type Artifact } from "./provision";

const file = (key: string): Artifact => ({
  url: "https://files.example/a",
  sha256: "",
  path: "/a",
  extract: false,
  mode: "644",
  key,
});

it("each task of a job has its own copy of a file that may change, and shares the others", () => {
  const provision = { artifacts: [file("ab"), file(eachTaskKey("cd"))] };
  const keys = (task: string) => provisionOf(provision, task)?.artifacts?.map(({ key }) => key);
  expect(keys("job.1")).toEqual(["ab", "each-cd.job.1"]);
  expect(keys("job.2")).toEqual(["ab", "each-cd.job.2"]);
  expect(provisionOf(undefined, "job.1")).toBeUndefined();
});
