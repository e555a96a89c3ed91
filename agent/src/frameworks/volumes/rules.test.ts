import { readStored } from "../../model/definition/read";
import {
  freshMember,
  type Member,
  recordFields,
  retired,
  type Volume,
} from "../../model/volume/record";
import { checkChange } from "./rules";

const copy = { id: "a", node: "n1", sizeMiB: 16, mark: "m", snapshots: [] };
const other = { ...copy, id: "b" };
const used: Member = { epoch: 1, copy, claims: [{ task: "db.1" }], old: [] };
const restore = { job: "restore-data", backup: "latest", key: "k" };
const restoring: Member = { ...freshMember, restore, copy: other, old: [retired(copy, false)] };
const leading: Member = { ...used, leads: true };
const making: Member = { ...freshMember, copy: { ...other, mark: undefined } };

function volume(states: readonly Member[], more: Partial<Volume> = {}): Volume {
  return readStored(recordFields, { name: "data", sizeMiB: 16, uid: "u", states, ...more });
}

it.each<[string, Member[], Member[]]>([
  ["forget", [used, used], [used]],
  ["delete the last copy", [used], [{ ...freshMember, old: [retired(copy, true)] }]],
  ["delete the last copy", [used, used], [used, freshMember]],
  ["delete the last copy", [restoring], [{ ...restoring, old: [retired(copy, true)] }]],
  ["to a second task", [used], [{ ...used, claims: [...used.claims, { task: "db.2" }] }]],
  ["before its data is there", [making], [{ ...making, claims: used.claims }]],
  [
    "empty before the restored member",
    [leading, making],
    [leading, { ...making, copy: other, fresh: false }],
  ],
])("refuses a step that would %s (%#)", (harm, before, after) => {
  expect(() => checkChange(volume(before), volume(after))).toThrow(harm);
});

it.each<[string, Member[], Member[], Partial<Volume>]>([
  ["keeps the data as an old copy", [used], [restoring], {}],
  [
    "discards a copy that another has replaced",
    [used],
    [{ ...used, copy: other, old: [retired(copy, true)] }],
    {},
  ],
  ["deletes a volume that is to be deleted", [used], [freshMember], { removed: "delete" }],
  [
    "shares a shared volume",
    [used],
    [{ ...used, claims: [...used.claims, { task: "db.2" }] }],
    { access: "shared" },
  ],
])("allows a step that %s", (_, before, after, more) => {
  expect(() => checkChange(volume(before, more), volume(after, more))).not.toThrow();
});
