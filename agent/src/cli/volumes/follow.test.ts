import { follow } from "./follow";

/** Follows a restore through these views of the member, and resolves to the last state seen. */
async function restore(...views: object[]): Promise<string | undefined> {
  const next = () =>
    Promise.resolve({ spec: { name: "data" }, members: [{ tasks: [], ...views.shift() }] });
  const client = { volume: next, actOnVolume: next } as never;
  const { members } = await follow(
    client,
    "data",
    { action: "restore-backup", id: "latest" },
    () => undefined,
  );
  return members[0]?.state;
}

const used = { state: "claimed", tasks: ["db.1"] };

it("waits until the backup is in the volume", async () => {
  const steps = ["pending", "making", "restoring", "free"].map((state) => ({ state }));
  expect(await restore(used, ...steps)).toBe("free");
});

it("does not wait for a volume that no task asks for", async () => {
  expect(await restore({ state: "free" }, { state: "pending" })).toBe("pending");
});

it("fails when the restore does", async () => {
  await expect(restore(used, { state: "restoring", problem: "no such backup" })).rejects.toThrow(
    "data: no such backup",
  );
});
