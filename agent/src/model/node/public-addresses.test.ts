import { publicAddressesOf } from "./public-addresses";

const on = (device: string, ...all: string[]) => all.map((address) => ({ device, address }));

it.each([
  [
    "the machine's own",
    ["", "10.0.0.1"],
    on("eth0", "10.0.0.1", "203.0.113.1", "203.0.113.2", "fe80::1", "fd00::1", "2001:db8::1"),
    ["203.0.113.1", "2001:db8::1"],
  ],
  ["the SSH address first", ["198.51.100.1"], on("eth0", "203.0.113.1"), ["198.51.100.1"]],
  ["one spelling", ["2001:DB8:0:0::01"], [], ["2001:db8::1"]],
  ["no name, VPN or bridge", ["a.example.org", "100.64.0.1"], on("docker0", "2001:db8::1"), []],
])("takes %s", (_, known, own, found) => {
  expect(publicAddressesOf(known, own)).toEqual(found);
});
