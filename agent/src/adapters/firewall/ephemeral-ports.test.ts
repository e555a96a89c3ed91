import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readEphemeralPorts } from "./ephemeral-ports";

const folder = mkdtempSync(join(tmpdir(), "covey-ports-"));
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ["\n", []],
  ["9100,50000-50010\n", ["9100", "50000-50010"]],
])("reads the kernel's range and the reserved ports %j", (text, reserved) => {
  writeFileSync(join(folder, "ip_local_port_range"), "1024\t65000\n");
  writeFileSync(join(folder, "ip_local_reserved_ports"), text);
  expect(readEphemeralPorts(folder)).toEqual({ range: "1024-65000", reserved });
});

it("takes Linux' defaults where the settings are hidden", () => {
  expect(readEphemeralPorts(join(folder, "none"))).toEqual({ range: "32768-60999", reserved: [] });
});
