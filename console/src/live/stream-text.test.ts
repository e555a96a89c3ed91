import { eventsOf, linesOf } from "./stream-text";

/** One byte at a time, which also splits characters. */
function trickle(text: string): ReadableStream<Uint8Array> {
  return new ReadableStream({
    start(controller) {
      for (const byte of new TextEncoder().encode(text)) controller.enqueue(Uint8Array.of(byte));
      controller.close();
    },
  });
}

async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = [];
  for await (const item of items) list.push(item);
  return list;
}

it("finds lines across chunks, and a last one without a line break", async () => {
  expect((await all(linesOf(trickle("größe\n\nend")))).flat()).toEqual(["größe", "", "end"]);
});

it("reads events, skips comments, and drops an event that a broken stream cut off", async () => {
  const text = ': hello\n\nevent: beat\ndata: {"atMs":1}\n\nevent: changes\ndata: {"tas';
  expect(await all(eventsOf(trickle(text)))).toEqual([{ name: "beat", data: { atMs: 1 } }]);
});
