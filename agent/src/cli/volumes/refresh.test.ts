import { refresh } from "./refresh";

const volume = (name: string, phase?: string, givenUp?: string) => ({
  spec: { name, scope: name.split("-")[0], refreshFrom: name.startsWith("staging") || undefined },
  declared: true,
  members: [{ summary: "it is filled", givenUp }],
  refresh: phase ? { id: "new", phase } : { id: "earlier", phase: "done" },
});

/** The cluster gives these answers in turn, and then repeats the last. */
function refreshing(scope: string, ...answers: object[][]) {
  const actOnVolume = jest.fn(() => Promise.resolve(volume("staging-db", "staging")));
  const volumes = () => Promise.resolve(answers.length > 1 ? answers.shift() : answers[0]);
  const none = () => Promise.resolve([]);
  const client = { actOnVolume, volumes, services: none, jobs: none } as never;
  const asking = { call: {}, tell: () => undefined, startWithinMs: 1 };
  return { actOnVolume, ended: refresh(client, { scope }, asking) };
}

const before = [volume("prod-db"), volume("staging-db"), volume("staging-files")];

it.each([
  ["prod", "no volume of scope 'prod' has 'refreshFrom', so nothing was changed"],
  ["stagign", "there is no scope 'stagign'"],
])("asks for nothing in scope %s", async (scope, refusal) => {
  const { actOnVolume, ended } = refreshing(scope, before);
  await expect(ended).rejects.toThrow(refusal);
  expect(actOnVolume).not.toHaveBeenCalled();
});

it("does not take an earlier refresh for its own, and names each volume's cause", async () => {
  const failed = volume("staging-db", undefined, "its scrub failed");
  const { ended } = refreshing(
    "staging",
    before,
    [failed, volume("staging-files", "staging")],
    [failed, volume("staging-files", undefined, "it was given up")],
  );
  await expect(ended).rejects.toThrow(
    "has replaced no data\nstaging-db: its scrub failed\nstaging-files: it was given up",
  );
});

it("fails if a service does not become ready on the new data", async () => {
  const after = [volume("staging-db", "done"), volume("staging-files", "starting")];
  await expect(refreshing("staging", before, after).ended).rejects.toThrow(
    "all volumes have the new data, but no service is ready on 'staging-files'",
  );
});
