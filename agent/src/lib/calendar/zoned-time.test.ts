import * as fc from "fast-check";
import { readZonedTime } from "./zoned-time";

it.each([
  ["2027-01-05T14:03:00Z", "2027-01-05T14:03:00Z"],
  ["2027-01-05 15:03+01:00", "2027-01-05T14:03:00Z"],
  ["2027-01-05 15:03:10.120000+01", "2027-01-05T14:03:10.12Z"],
  ["2027-01-05 08:33:00 -0530", "2027-01-05T14:03:00Z"],
  ["2027-01-05 14:03:00 UTC", "2027-01-05T14:03:00Z"],
  ["2027-01-05t14:03:00.123456789z", "2027-01-05T14:03:00.123456Z"],
])("reads %s", (typed, text) => {
  expect(readZonedTime(typed)?.text).toBe(text);
});

it.each([
  ...["2027-01-05T14:03:00", "2027-01-05", "2027-01-05 14:03 CET", "yesterday", ""],
  ...["2027-02-30T14:03:00Z", "2027-01-05T24:00:00Z", "2027-01-05T14:03:00+15"],
])("refuses '%s'", (typed) => {
  expect(readZonedTime(typed)).toBeUndefined();
});

it("finds the same moment in any zone, to the microsecond", async () => {
  const digits = (value: number, length: number): string => String(value).padStart(length, "0");
  const seconds = fc.integer({ min: 1e9, max: 4e9 });
  const zones = fc.integer({ min: -14 * 60, max: 14 * 60 });
  const holds = fc.property(seconds, fc.nat(999_999), zones, (second, micros, ahead) => {
    const local = new Date((second + ahead * 60) * 1000).toISOString().slice(0, 19);
    const [hours, minutes] = [Math.floor(Math.abs(ahead) / 60), Math.abs(ahead) % 60];
    const zone = `${ahead < 0 ? "-" : "+"}${digits(hours, 2)}:${digits(minutes, 2)}`;
    const read = readZonedTime(`${local}.${digits(micros, 6)}${zone}`);
    expect(read?.seconds).toBe(`${second}.${digits(micros, 6)}`);
    expect(readZonedTime(read?.text ?? "")).toEqual(read);
  });
  await fc.assert(holds, { seed: 87 });
});
