import type { VolumeMemberView, VolumeView } from "../../contract/index";
import { readStored } from "../../model/definition/read";
import { volumeFields } from "../../model/volume/volume";
import { showVolumes, showWhy } from "./show";
import { forgottenVolumes } from "./standby";

const nowMs = Date.UTC(2027, 0, 5, 14, 4);
const copy = { id: "c1", node: "n3", atMs: nowMs - 12_000 };

function volume(name: string, member: Partial<VolumeMemberView>, more = {}): VolumeView {
  const usual = {
    member: 0,
    state: "claimed",
    summary: "",
    node: "n2",
    snapshots: [],
    oldCopies: [],
  };
  return {
    spec: readStored(volumeFields, { name, sizeMiB: 100, ...more }),
    uid: name,
    declared: true,
    members: [{ ...usual, ...member } as VolumeMemberView],
    lastBackupMs: undefined,
    backupError: undefined,
  };
}

beforeEach(() => jest.spyOn(Date, "now").mockReturnValue(nowMs));
afterEach(() => jest.restoreAllMocks());

it("forget says what each volume of the node loses", () => {
  const volumes = [
    volume("files", { standby: { copy, everyMs: 30_000 } }),
    volume("cache", { standby: { reason: "it has 'standby: false'", everyMs: 30_000 } }),
    volume("elsewhere", { node: "n1" }),
    volume("trio", {}, { members: 3 }),
  ];
  expect(forgottenVolumes(volumes, "n2", nowMs)).toEqual([
    expect.stringMatching(/^volume 'files' .* on n3, .* after 2027-01-05T14:03:48.* \(12 s ago\)$/),
    "volume 'cache' has no standby copy (it has 'standby: false'), so it waits: see 'covey volumes why cache'",
  ]);
});

it("the list has a copy's age, and 'why' its interval", () => {
  const slowed = "an update pauses its tasks for 1.0 s";
  const files = volume("files", { standby: { copy, everyMs: 300_000, slowed } });
  expect(showVolumes([files])).toContain("n3, 12 s ago");
  expect(showWhy(files)).toContain(`c1 on n3: 12 s ago; updated every 5 min, because ${slowed}`);
});

it.each(["unreachable", "lost"] as const)("lists the way out for a volume that is %s", (state) => {
  const summary = "it waits for node n2: bring that back";
  expect(showVolumes([volume("files", { state, summary })])).toContain(summary);
});
