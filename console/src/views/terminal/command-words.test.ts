import { commandWords } from "./command-words";

it.each([
  ["  ", []],
  ["psql -U app", ["psql", "-U", "app"]],
  [`sh -c 'echo "a b"' --name="x y" ""`, ["sh", "-c", 'echo "a b"', "--name=x y", ""]],
  ["echo it's", ["echo", "it's"]],
])("splits %j", (text, words) => {
  expect(commandWords(text)).toEqual(words);
});
