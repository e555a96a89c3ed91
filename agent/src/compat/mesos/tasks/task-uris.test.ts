import { TaskRefused } from "../refusal";
import { uriArtifacts } from "./task-uris";
import type { CommandUri } from "../messages";

const one = (uri: Partial<CommandUri>, task = "f1-1.a") =>
  uriArtifacts([{ value: "http://files/dir/app", ...uri }], task)[0];

describe("a command's uri", () => {
  it.each<[Partial<CommandUri>, object]>([
    [{}, { path: "/mnt/mesos/sandbox/app", extract: false, mode: "644" }],
    [{ executable: true }, { path: "/mnt/mesos/sandbox/app", mode: "755" }],
    [{ output_file: "bin/run" }, { path: "/mnt/mesos/sandbox/bin/run" }],
    [
      { value: "https://files/app.tgz" },
      { path: "/mnt/mesos/sandbox", extract: true, beside: true },
    ],
    [{ value: "https://files/a?sig=x", output_file: "app.zip" }, { extract: true }],
    [{ value: "https://files/app.tgz", extract: false }, { path: "/mnt/mesos/sandbox/app.tgz" }],
    [
      { value: "https://files/app.tgz", executable: true },
      { extract: false, mode: "755" },
    ],
  ])("%j becomes a file of the sandbox, or what is in it", (uri, artifact) => {
    expect(one(uri)).toMatchObject(artifact);
  });

  it("is every task's own, unless cache says that all have the one fetched first", () => {
    expect(one({}, "a")?.key).not.toBe(one({}, "b")?.key);
    expect(one({ cache: true }, "a")?.key).toBe(one({ cache: true }, "b")?.key);
  });

  it.each<[Partial<CommandUri>, string]>([
    [{ value: "hdfs://name/app" }, "value 'hdfs://name/app' cannot be fetched, it must be a URL"],
    [{ value: "https://files/app.gz" }, "extract of 'https://files/app.gz'"],
    [{ value: "https://files/a?sig=s3cret" }, "'https://files/a' has a query, so output_file"],
    [{ value: "https://files/" }, "contains no file name"],
    [{ value: "https://files/..%2fx" }, "contains no file name"],
    [{ output_file: "../x" }, "output_file '../x' must be a path within the sandbox"],
    [{ output_file: "/x" }, "output_file '/x' must be a path within the sandbox"],
  ])("%j is refused, with the field that is not served", (uri, why) => {
    expect(() => one(uri)).toThrow(TaskRefused);
    expect(() => one(uri)).toThrow(why);
  });

  it("is one of sixteen at most", () => {
    const uris = Array.from({ length: 17 }, () => ({ value: "http://files/app" }));
    expect(() => uriArtifacts(uris, "a")).toThrow("command.uris has 17 files, but the limit is 16");
  });
});
