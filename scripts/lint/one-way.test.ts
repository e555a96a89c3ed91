import { Linter } from "eslint";
import { parser } from "typescript-eslint";

const settings = jest.requireActual<Linter.Config[]>("./one-way.cjs");
const ways = jest.requireActual<Record<string, { examples: string[] }>>("./second-ways.cjs");

it.each(Object.entries(ways))("the rule %s finds its examples", (name, { examples }) => {
  const { plugins = {}, rules = {} } = settings.find((one) => one.name === name) ?? {};
  const isFound = (code: string) =>
    new Linter()
      .verify(code, { plugins, rules, languageOptions: { parser } })
      .some(({ ruleId }) => ruleId === `one-way/${name}`);
  expect(examples).not.toEqual([]);
  expect(examples.filter((code) => !isFound(code))).toEqual([]);
  expect(isFound("await sleep(clock, backOffMs(retries, failures))")).toBe(false);
});
