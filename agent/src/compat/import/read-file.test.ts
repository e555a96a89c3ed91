import { decodeText, parseJson, readTextFile } from "./read-file";

it("refuses a file without an end after reading its limit", () => {
  expect(() => readTextFile("/dev/zero", 1024 * 1024)).toThrow("/dev/zero is larger than 1 MiB");
});

it("names the line that is not UTF-8", () => {
  const bytes = Buffer.concat([Buffer.from("a: \uFFFD\n"), Buffer.from("b: 1\nc: \xe4", "latin1")]);
  expect(() => decodeText(bytes, "a.yml")).toThrow("a.yml:3: is not text in UTF-8 or UTF-16");
});

it("reads what Windows has saved as the same text", () => {
  expect(decodeText(Buffer.from("\uFEFFa: ä\r\nb\r\n", "utf16le"), "a.yml")).toBe("a: ä\nb\n");
});

it.each([
  ["[", "]"],
  ['{"groups":', "}"],
  ["{groups:", ",}"],
])("refuses %s nested too deep by the file's name and the limit", (open, close) => {
  const nested = (depth: number) => `${open.repeat(depth)}1${close.repeat(depth)}`;
  expect(parseJson(nested(128), "a.json")).toBeDefined();
  for (const depth of [129, 50_000])
    expect(() => parseJson(nested(depth), "a.json")).toThrow(
      "a.json is nested more than 128 levels",
    );
});
