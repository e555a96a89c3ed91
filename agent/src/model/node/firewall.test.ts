import { allowedNetwork } from "./firewall";

describe("an entry of allow", () => {
  it.each(["10.1.2.3", "10.1.0.0/16", "0.0.0.0/0", "fd00::/8", "::1", "2001:DB8::7/128"])(
    "may be %s",
    (text) => expect(allowedNetwork.test(text)).toBe(true),
  );

  it.each([
    ...["", "10.1.2", "10.1.2.256", "010.1.2.3", "10.0.0.0/33", "10.0.0.0/", "example.org"],
    ...["fd00:::1", "fd00::/129", "fe80::1%eth0", "10.0.0.1\n", "::1 }", "10.0.0.1, 10.0.0.2"],
  ])("must not be %j, because it goes into a packet rule", (text) => {
    expect(allowedNetwork.test(text)).toBe(false);
  });
});
