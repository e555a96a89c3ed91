import { passingAddresses } from "./own-addresses";

it("finds the temporary and the deprecated addresses", () => {
  const line = (last: number, flags: string) =>
    `20010db800000000000000000000000${last} 02 40 00 ${flags}     eth0\n`;
  const table = line(1, "80") + line(2, "01") + line(3, "20") + line(4, "00");
  expect(passingAddresses(table)).toEqual(["2001:db8::2", "2001:db8::3"]);
});
