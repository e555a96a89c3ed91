import * as fc from "fast-check";
import { type Exposed, stageOf } from "./dockerfile";

function exposedBy(text: string): Exposed {
  const { ports, unread } = stageOf(text, undefined, new Map());
  return { ports, unread };
}

const portsOf = (text: string): string =>
  exposedBy(text)
    .ports.map(({ port, protocol }) => (protocol === "tcp" ? port : `${port}/udp`))
    .join(" ");

test.each([
  ["", ""],
  ["FROM a\nEXPOSE 80 443/tcp 53/UDP\nEXPOSE 80 53", "80 443 53/udp 53"],
  ["FROM a\nEXPOSE 7000-7002/udp 8080:80", "7000/udp 7001/udp 7002/udp 80"],
  ["FROM a AS build\nEXPOSE 1\nFROM b\nCOPY --from=build / /", ""],
  [
    "FROM --platform=$P a AS Base\nEXPOSE 1\nFROM base AS dev\nEXPOSE 2\nFROM BASE\nEXPOSE 3",
    "1 3",
  ],
  ["ARG KIND=b\nFROM x AS a\nEXPOSE 1\nFROM x AS b\nEXPOSE 2\nFROM ${KIND}", "2"],
  ["ARG P=1\nFROM a\nARG P\nEXPOSE $P", "1"],
  ["ARG P=1\nFROM a\nEXPOSE ${P:-2}", "2"],
  ["FROM a\nENV P=1\nARG P=2\nEXPOSE $P", "1"],
  ["FROM a\nARG A=1\nENV NOTE='x P=9' P=\"$A\"\nEXPOSE ${P}/udp", "1/udp"],
  ["FROM a\nENV P 1 2\nEXPOSE $P\nENV P 3", "1 2"],
  ["FROM a\nENV P=1\nENV P=2 Q=$P\nEXPOSE $Q", "1"],
  ["FROM a\nARG E=\nARG B=4\nEXPOSE ${E:-${B}} ${B:+5}", "4 5"],
  ["FROM a\nRUN echo \\\n  EXPOSE 1\n# EXPOSE 2 \\\nEXPOSE 3\nONBUILD EXPOSE 4", "3"],
  ["FROM a\nEXPOSE 1\nRUN <<-'END' python\nfrom x import y\n\tEND\nEXPOSE 2", "1 2"],
  ['FROM a\nRUN echo "a <<END" $((1<<2))\nEXPOSE 2', "2"],
  ["# syntax=x\n# escape=`\nFROM a\nWORKDIR C:\\\nEXPOSE 1 `\n 2", "1 2"],
  ["FROM a\nEXPOSE 1 \\", "1"],
])("%j exposes '%s'", (text, expected) => {
  expect(portsOf(text)).toBe(expected);
});

test("words that are no ports of a service are named", () => {
  const words = ["$PORT", "80$X", "0", "65536", "9/sctp", "http", "1000-2000", "9-8"];
  expect(exposedBy(`FROM a\nEXPOSE ${words.join(" ")}`)).toEqual({ ports: [], unread: words });
  expect(exposedBy("FROM a\nEXPOSE 1-32 33").unread).toEqual(["33/tcp"]);
});

const exposed = fc.record({
  port: fc.integer({ min: 1, max: 65_535 }),
  protocol: fc.constantFrom("tcp", "udp"),
  by: fc.constantFrom("number", "ARG", "ENV", "default"),
});
const stage = fc.record({ base: fc.nat(3), ports: fc.array(exposed, { maxLength: 3 }) });
const spelling = fc.record({
  gap: fc.constantFrom(" ", "\t ", " \\\n  ", " \\ \n# EXPOSE 9\n\n "),
  between: fc.constantFrom("\n", "\n\n  ", "\n# für FROM x \\\n", "\nRUN <<E\nEXPOSE 9\nE\n"),
  newline: fc.constantFrom("\n", "\r\n"),
  isLower: fc.boolean(),
  mark: fc.constantFrom("", "\uFEFF"),
  encoding: fc.constantFrom("utf8", "utf16le", "utf16be"),
});
type Made<T> = T extends fc.Arbitrary<infer Value> ? Value : never;

function instructionsOf({ base, ports }: Made<typeof stage>, index: number): string[][] {
  const lines = ports.flatMap(({ port, protocol, by }, place) => {
    const name = `P${index}_${place}`;
    const word = { number: port, ARG: `$${name}`, ENV: `\${${name}}`, default: `\${NO:-${port}}` };
    const declared = by === "ARG" || by === "ENV" ? [[by, `${name}=${port}`]] : [];
    return [...declared, ["EXPOSE", `${word[by]}/${protocol}`]];
  });
  return [["FROM", base < index ? `s${base}` : "debian", "AS", `s${index}`], ...lines];
}

/** The file as the command reads it, which is always as UTF-8. */
function saved(instructions: readonly string[][], how: Made<typeof spelling>): string {
  const lines = instructions.map((words) => words.join(how.gap)).join(how.between);
  const text = how.mark + (how.isLower ? lines.toLowerCase() : lines).replaceAll("\n", how.newline);
  const bytes = Buffer.from(text, how.encoding === "utf8" ? "utf8" : "utf16le");
  return (how.encoding === "utf16be" ? bytes.swap16() : bytes).toString();
}

test("the last stage has its own ports and those of its bases, however the file is spelled", async () => {
  await fc.assert(
    fc.property(fc.array(stage, { minLength: 1, maxLength: 4 }), spelling, (stages, how) => {
      const inherited = (index: number): string[] => {
        const { base, ports } = stages[index]!;
        const own = ports.map(({ port, protocol }) => `${port}/${protocol}`);
        return [...(base < index ? inherited(base) : []), ...own];
      };
      const { ports, unread } = exposedBy(saved(stages.flatMap(instructionsOf), how));
      expect([ports.map(({ port, protocol }) => `${port}/${protocol}`), unread]).toEqual([
        [...new Set(inherited(stages.length - 1))],
        [],
      ]);
    }),
    { seed: 36, numRuns: 500 },
  );
});
