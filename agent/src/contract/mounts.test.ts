import { jobSchema, serviceSchema } from "./index";

const mounts = (target: string) => [
  { volumes: [{ volume: "data", target }] },
  { container: { volumes: [{ source: "/etc/ssl", target }] } },
  { container: { tmpfs: [{ path: target, sizeMiB: 1 }] } },
];

describe.each([
  ["service", serviceSchema],
  ["job", jobSchema],
])("a %s with secrets", (_, schema) => {
  const problemsOf = (mount: object, secrets: object = { key: "k" }) =>
    schema
      .safeParse({ name: "web", image: "web:1", provision: { secrets }, ...mount })
      .error?.issues.map(({ message }) => message);

  it.each(mounts("/run/secrets/ca"))("cannot have the mount %j", (mount) => {
    expect(problemsOf(mount)).toEqual([expect.stringContaining("choose a path outside of it")]);
    expect(problemsOf(mount, {})).toBeUndefined();
  });

  it.each([...mounts("/run/secrets-ca"), ...mounts("/run")])("can have the mount %j", (mount) => {
    expect(problemsOf(mount)).toBeUndefined();
  });
});
