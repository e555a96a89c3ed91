import { chooseLongTests, firstComment, longTests } from "./long-tests";

describe("the long tests", () => {
  const all = longTests();

  it("have names of their own, and say what they are", () => {
    expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
    expect(all.filter(({ what }) => what === "")).toEqual([]);
  });

  it("are all run where none is named", () => {
    expect(chooseLongTests(all, [])).toEqual(all);
  });

  it("are run by name", () => {
    const chosen = chooseLongTests(all, ["simulations", "chaos"]);
    expect(chosen.map(({ name }) => name).sort()).toEqual(["chaos", "simulations"]);
  });

  it("are run by the name of their folder", () => {
    const chosen = chooseLongTests(all, ["systems"]).map(({ name }) => name);
    expect(chosen).toEqual(expect.arrayContaining(["rabbitmq", "spark", "zookeeper"]));
    expect(chosen).not.toContain("chaos");
  });

  it("are named where one is asked for that does not exist", () => {
    expect(() => chooseLongTests(all, ["chaso"])).toThrow(
      /no long test 'chaso'; there are: .*chaos/,
    );
  });
});

it("the first comment of a file is read as one line", () => {
  expect(firstComment("/**\n * One\n * two.\n */\nimport x")).toBe("One two.");
  expect(firstComment("/** One. */\n/** Two. */")).toBe("One.");
  expect(firstComment("import x")).toBe("");
});
