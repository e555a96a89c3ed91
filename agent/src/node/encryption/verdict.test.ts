import { checkOf, type Situation, viewOf } from "./verdict";

type Peer = Situation["peers"][number];
const said = { address: "10.0.0.2", stage: "sealed" } as const;
const peer: Peer = {
  name: "b",
  said,
  stage: "sealed",
  isUp: true,
  isHeard: true,
  isTold: true,
  hasMissed: false,
  isReached: true,
  fault: undefined,
};
const sealed: Situation = {
  node: "a",
  stage: "sealed",
  atStageForMs: 0,
  knowsPeers: true,
  mtu: 1420,
  fault: undefined,
  diskFault: undefined,
  peers: [peer],
};
const withPeer = (more: Partial<Peer>): Partial<Situation> => ({ peers: [{ ...peer, ...more }] });
const closed = { fitting: undefined };
const broken = withPeer({ fault: closed, said: { ...said, isBroken: true } });

describe("the encryption's verdict", () => {
  it.each<[string, string, Partial<Situation>]>([
    ["ok", "1420 bytes reach b through", {}],
    [
      "ok",
      "b, c, d, e, f and 2 more",
      { peers: "h g f e d c b".split(" ").map((name) => ({ ...peer, name })) },
    ],
    ["error", "between a and b: open UDP port 7443", withPeer({ fault: closed })],
    ["error", "accept the interface covey-wg", withPeer({ fault: closed })],
    ["error", "'encryption: { mtu: 1370 }'", withPeer({ fault: { fitting: 1370 } })],
    ["error", "the other node cannot set up", broken],
    ["error", "deploy the same 'encryption'", withPeer({ stage: "off" })],
    ["error", "no device", { ...broken, fault: "no device" }],
    ["error", "(ENOSPC): free or repair the disk", { diskFault: "ENOSPC" }],
    [
      "skipped",
      "no other node answers",
      withPeer({ isUp: false, isReached: false, fault: closed }),
    ],
    ["skipped", "not encrypted yet: it waits for the master", { stage: "prepared" }],
    [
      "warning",
      "not switched off yet: it waits for b",
      { stage: "unsealed", atStageForMs: 120_000 },
    ],
  ])("is %s: %s", (status, words, more) => {
    const check = checkOf({ ...sealed, ...more });
    expect(check.status).toBe(status);
    expect(check.message).toContain(words);
  });

  it.each<[string, string[], Partial<Situation>]>([
    ["encrypted", [], withPeer({ isUp: false, stage: undefined })],
    ["incomplete", [], { knowsPeers: false }],
    ["incomplete", ["a", "b"], { ...broken, fault: "no device" }],
    ["incomplete", ["b"], withPeer({ said: { ...said, stage: "routing" } })],
    ["switching-off", ["b"], { stage: "unsealed" }],
  ])("is %s and waits for %j", (state, waitsFor, more) => {
    expect(viewOf({ ...sealed, ...more })).toEqual({ state, waitsFor });
  });
});
