import * as fc from "fast-check";
import { holdsPort } from "../../model/sharing/resources";
import type { ServicePort } from "../../model/service";
import { choosePorts, somePort } from "./ports";

const port = (name: string, hostPort?: number): ServicePort => ({
  name,
  containerPort: 80,
  hostPort,
  protocol: "tcp",
});
const free = [
  { begin: 100, end: 102 },
  { begin: 200, end: 200 },
];

describe("choosing host ports", () => {
  it("takes fixed ones as they are, and of the others the next that are free", () => {
    const spec = { ports: [port("a"), port("b", 200)], network: "bridge" as const };
    expect(choosePorts(spec, free, 102)).toEqual({
      kind: "chosen",
      ports: [
        { name: "a", containerPort: 80, hostPort: 102, protocol: "tcp" },
        { name: "b", containerPort: 80, hostPort: 200, protocol: "tcp" },
      ],
      nextPort: 103,
    });
  });

  it("uses a port that was given back last, after all others have had their turn", () => {
    const one = { ports: [port("a")], network: "bridge" as const };
    let nextPort = 102;
    const used = Array.from({ length: 5 }, () => {
      const choice = choosePorts(one, free, nextPort);
      if (choice.kind === "refused") return choice.message;
      ({ nextPort } = choice);
      return choice.ports[0]?.hostPort;
    });
    expect(used).toEqual([102, 200, 100, 101, 102]);
  });

  it("on the host's network the container's port is the host's", () => {
    const spec = { ports: [port("a")], network: "host" as const };
    expect(choosePorts(spec, free, 0)).toMatchObject({
      message: "port 80 is taken or outside its resources.ports, of which are free 100-102,200",
    });
    expect(choosePorts(spec, [], 0)).toMatchObject({
      message: "port 80 is taken, as are all of its resources.ports",
    });
    expect(choosePorts(spec, [{ begin: 80, end: 80 }], 0)).toMatchObject({
      ports: [{ containerPort: 80, hostPort: 80 }],
    });
  });

  it("on the host's network takes any where the service leaves it open", () => {
    const open = { ...port("a"), containerPort: 0 };
    const spec = { ports: [open], network: "host" as const };
    expect(choosePorts(spec, free, 150)).toMatchObject({
      ports: [{ containerPort: 200, hostPort: 200 }],
    });
  });

  it("says how many are missing", () => {
    const spec = { ports: [port("a"), port("b"), port("c", 200)], network: "bridge" as const };
    const few = [{ begin: 100, end: 100 }, ...free.slice(1)];
    expect(choosePorts(spec, few, 0)).toMatchObject({
      message: "needs 2 ports of its range, 1 free",
    });
  });

  it("never gives one port twice, nor one that is not free", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 0, max: 300 }), (count, at) => {
        const ports = Array.from({ length: count }, (_, index) => port(`p${index}`));
        const choice = choosePorts({ ports, network: "bridge" }, free, at);
        const given = choice.kind === "chosen" ? choice.ports.map((one) => one.hostPort) : [];
        expect(new Set(given).size).toBe(count);
        expect(given.every((one) => holdsPort(free, one))).toBe(true);
      }),
    );
  });

  it("begins anywhere, each free port with equal chance", () => {
    const begins = [0, 0.25, 0.5, 0.75].map((chance) => somePort(free, () => chance));
    expect(begins).toEqual([100, 101, 102, 200]);
    expect(somePort([], () => 0.5)).toBe(0);
  });
});
