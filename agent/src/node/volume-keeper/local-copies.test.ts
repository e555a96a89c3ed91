import type { LocalCopy } from "../../model/volume/order";
import { LocalCopies, type VolumeWorld } from "./local-copies";

test("many volumes share a listing of the containers, but none gets an earlier one", async () => {
  const containers: object[] = [];
  const list = jest.fn(() => Promise.resolve([...containers]));
  const world = { disk: { read: () => undefined }, containers: { list } };
  const copies = new LocalCopies(world as unknown as VolumeWorld);
  const usersOf = (volume: string) => copies.users({ volume, member: 0 } as LocalCopy);
  await Promise.all(Array.from({ length: 100 }, (_, n) => usersOf(`v${n}`)));
  expect(list.mock.calls.length).toBeLessThanOrEqual(2);
  list.mockRejectedValueOnce(new Error("Docker is down"));
  await expect(usersOf("v0")).rejects.toThrow("Docker is down");
  containers.push({ state: "created", spec: { volumes: [{ volume: "v0", member: 0 }] } });
  expect(await usersOf("v0")).toEqual(containers);
});
