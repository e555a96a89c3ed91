import { wireguardMachine } from "./machine";
import { feed, ipBatch, run } from "./programs";

jest.mock("./programs");
jest.mock("./echo", () => ({ Echo: jest.fn(() => ({ open: () => Promise.resolve() })) }));
jest.mock("../firewall/nftables", () => ({
  nftTable: () => ({ replace: () => Promise.resolve() }),
}));

const rules = "0:\tfrom all lookup local\n73:\tfrom all lookup main \n74:\tfrom all goto 78\n";
const peers = [{ address: "10.0.0.2", publicKey: "b" }];

function setWithWay(device: string): Promise<unknown> {
  jest.mocked(feed).mockResolvedValue(`10.0.0.2 from 10.0.0.1 dev ${device} uid 0\n`);
  return wireguardMachine("mine", "10.0.0.1").set({
    device: { privateKey: "", publicKey: "a", mtu: 1420, peers },
    packetRules: "",
    routingRules: [],
    routed: [],
    ranges: [],
  });
}

describe("WireGuard beside other programs", () => {
  beforeEach(() => {
    jest.mocked(ipBatch).mockResolvedValue();
    jest
      .mocked(run)
      .mockImplementation((...words) => Promise.resolve(words.includes("rule") ? rules : "[]"));
  });

  it("accepts an earlier routing rule that does no harm", async () => {
    await expect(setWithWay("covey-wg")).resolves.toEqual({ isNewDevice: true });
  });

  it("names an earlier routing rule that leads past the tunnel", async () => {
    await expect(setWithWay("eth0")).rejects.toThrow("('73: from all lookup main'); give them");
  });

  it("names its port if that is taken", async () => {
    jest.mocked(ipBatch).mockRejectedValueOnce(new Error("Address already in use"));
    await expect(setWithWay("covey-wg")).rejects.toThrow("UDP port 7443 is in use; stop");
  });
});
