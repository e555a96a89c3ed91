import type { ImageView, NodeView } from "@covey/agent/contract";
import { dependingOn } from "./kept-images";

/** `b!` is drained, and `b?` is unavailable. */
function nodesOf(text: string): NodeView[] {
  const node = (word: string) => ({
    name: word[0],
    draining: word.endsWith("!"),
    attached: !word.endsWith("?"),
  });
  return text.split(" ").map(node) as NodeView[];
}

it.each([
  ["a b c", "a! b c", false],
  ["a b", "a! b c", true],
  ["a b c", "a! b! c d", true],
  ["a b c d", "a! b! c d", false],
  ["a b", "a! b c?", false],
  ["b", "a b c", false],
  ["a", "a!", false],
  [undefined, "a! b", true],
])("with copies on %s and the nodes %s, a destroy of a waits: %s", (copies, nodes, waits) => {
  const image = { reference: "app", copies: copies?.split(" ") } as ImageView;
  expect(dependingOn("a", [image], nodesOf(nodes))).toEqual(waits ? ["app"] : []);
});
