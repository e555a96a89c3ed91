/**
 * An empty message or a default value asks for nothing. The test walks Mesos' declaration of a
 * TaskInfo, so it covers each optional field that is added later.
 */
import { dockerTask } from "../../../../test/benches/scheduler-bench";
import type { TaskInfo } from "../messages";
import { parseShapes } from "../wire/parse-shapes";
import { protoFiles } from "../wire/proto-files";
import type { Content, Shape } from "../wire/shape";
import { withExtras } from "./task-extras";
import { toTaskSpec } from "./task-info";

type Message = Readonly<Record<string, unknown>>;

const taskInfo = parseShapes(Object.values(protoFiles))("mesos.v1.TaskInfo");

/** Fields whose empty value says something in Mesos, by the end of their path. */
const meant: Readonly<Record<string, string>> = {
  "command.shell": "its default is true",
  "command.value": "an empty text is an argument",
  "image.cached": "its default is true",
  "kill_policy.grace_period": "the task is killed at once",
  "resources.revocable": "its presence marks the resource",
  "resources.shared": "its presence marks the resource",
  "resources.disk": "its presence marks the resource",
  "resources.reservation": "its presence marks the resource",
  "resources.provider_id": "its presence marks the resource",
  "resources.role": "its default is *",
  "allocation_info.role": "it must be the role of the offer",
  "mesos.image": "an image must have a name",
};

/** With the own containerizer, an empty list means that the task has no capabilities at all. */
const meantForMesos = ["capability_info", "bounding_capabilities", "effective_capabilities"];

function emptyOf(of: Content): unknown {
  if (of.kind === "enum") return of.numbers.has("UNKNOWN") ? "UNKNOWN" : undefined;
  if (of.kind === "scalar") return { bool: false, string: "", bytes: "" }[of.type as string] ?? 0;
  const required = of.shape.fields.filter(({ rule }) => rule === "required");
  return Object.fromEntries(required.map(({ name, of: inner }) => [name, emptyOf(inner)]));
}

function isMeant(path: string): boolean {
  const ends = [...Object.keys(meant), ...(path.startsWith("MESOS") ? meantForMesos : [])];
  return ends.some((end) => path.endsWith(`.${end}`));
}

/** Each way to add one empty field to a message or to one inside of it. */
function* variants(shape: Shape, message: Message, path: string): Generator<[string, Message]> {
  for (const { name, rule, of } of shape.fields) {
    const at = `${path}.${name}`;
    const value = message[name] ?? { repeated: [], map: {} }[rule as string] ?? emptyOf(of);
    if (!(name in message)) {
      if (isMeant(at)) continue;
      yield [at, { ...message, [name]: value }];
      // The defaults inside of these are not empty, and have a test of their own.
      if (["executor", "check", "health_check"].includes(name)) continue;
    }
    if (of.kind !== "message" || rule === "map") continue;
    for (const [inner, changed] of variantsInside(of.shape, value, at))
      yield [inner, { ...message, [name]: changed }];
  }
}

/** Changes a message, or the first of a list. */
function variantsInside(shape: Shape, value: unknown, path: string): [string, unknown][] {
  if (!Array.isArray(value)) return [...variants(shape, value as Message, path)];
  const [first, ...rest] = value as Message[];
  return first ? [...variants(shape, first, path)].map(([at, one]) => [at, [one, ...rest]]) : [];
}

function madeOf(info: TaskInfo): unknown {
  try {
    return withExtras(toTaskSpec(info, { framework: "f", node: "n1", role: "*" }), info);
  } catch (error) {
    return String(error);
  }
}

const common = {
  volumes: [{ mode: "RW", host_path: "/a", container_path: "/b" }],
  network_infos: [{}],
} as const;
const command = { shell: false, uris: [{ value: "http://a/b", extract: true }] };
const image = { type: "DOCKER", docker: { name: "web:1" } };

it.each([
  { type: "DOCKER", docker: { image: "web:1" }, ...common },
  { type: "MESOS", mesos: { image }, ...common },
] as const)("no empty field changes a task of type $type", (container) => {
  const info = dockerTask("a", "n1", { container, command });
  const plain = madeOf(info);
  expect(plain).toMatchObject({ image: "web:1" });
  const all = [...variants(taskInfo, { ...info }, container.type)];
  expect(all.length).toBeGreaterThan(50);
  const changing = all.flatMap(([path, changed]) => {
    const made = madeOf(changed as unknown as TaskInfo);
    return JSON.stringify(made) === JSON.stringify(plain) ? [] : [[path, made]];
  });
  expect(changing).toEqual([]);
});

it("a check with nothing but its default times checks nothing", () => {
  const times = {
    type: "UNKNOWN",
    delay_seconds: 15,
    interval_seconds: 10,
    http: { port: 0 },
  } as const;
  const info = dockerTask("a", "n1", { check: times, health_check: times });
  expect(madeOf(info)).toEqual(madeOf(dockerTask("a", "n1")));
});
