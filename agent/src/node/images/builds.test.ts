import type { Built } from "../../model/image/build";
import { Builds } from "./builds";

const recipe = { files: { Dockerfile: "FROM a" }, args: {} };

function aNode() {
  const begun: { resolve(built: Built): void; reject(why: Error): void }[] = [];
  const held = new Set<string>();
  const shelved = (digest: string) => ({ digest, bytes: 1, writtenMs: 0 });
  const builds = new Builds(
    () => new Promise((resolve, reject) => begun.push({ resolve, reject })),
    {
      want: (digests) => Promise.resolve(digests.filter((one) => held.has(one)).map(shelved)),
      write: () => Promise.reject(new Error("the builder writes nothing")),
    },
  );
  const settle = () => new Promise(setImmediate);
  const ask = async (more = {}) => (await builds.obey({ ...recipe, ...more }).finally(settle)).kind;
  const finish = (): Promise<unknown> => {
    const digest = `sha256:${begun.length}`;
    held.add(digest);
    begun.at(-1)?.resolve({ config: "{}", layer: digest, blob: { digest, bytes: 1 } });
    return settle();
  };
  return { ask, finish, settle, begun, held };
}

it("builds a recipe once, however often it is ordered", async () => {
  const { ask, finish, begun } = aNode();
  expect([await ask(), await ask()]).toEqual(["building", "building"]);
  await finish();
  expect([await ask(), await ask(), begun.length]).toEqual(["built", "built", 1]);
});

it("builds one recipe after the other", async () => {
  const { ask, finish, begun } = aNode();
  await ask();
  await ask({ args: { VERSION: "2" } });
  expect(begun).toHaveLength(1);
  await finish();
  expect(begun).toHaveLength(2);
});

it("tells of a failure once, and tries again for the next order", async () => {
  const { ask, settle, begun } = aNode();
  await ask();
  begun[0]?.reject(new Error("no such package"));
  await settle();
  expect([await ask(), await ask(), begun.length]).toEqual(["failed", "building", 2]);
});

it("builds anew once for each wish for a fresh image, and if the layer is gone", async () => {
  const { ask, finish, held } = aNode();
  await ask();
  await finish();
  expect(await ask({ freshAs: "a" })).toBe("building");
  await finish();
  expect([await ask({ freshAs: "a" }), await ask()]).toEqual(["built", "built"]);
  held.clear();
  expect(await ask()).toBe("building");
});
