import type { MemberRecord } from "../../model/mesh/member";
import type { MemberUpdate, MeshPacket } from "../../model/mesh/mesh-message";
import type { MembershipEffect } from "./membership";
import { Membership } from "./membership";
import { lanMembership } from "./options";

function record(name: string, address: string): MemberRecord {
  const mesh = { address, port: 7442 };
  return { name, mesh, apiPort: 7440, grpcPort: 7441, voter: true, version: "0.1.0" };
}

const a = record("a", "10.0.0.1");
const b = record("b", "10.0.0.2");

function update(of: MemberRecord, status: MemberUpdate["status"], incarnation = 1): MemberUpdate {
  return { status, record: of, incarnation, from: "c" };
}

function gossip(...updates: MemberUpdate[]): MeshPacket {
  return { from: "b", gossip: updates };
}

/** `a`, started, with `b` alive. */
function meshOfTwo(): Membership {
  const mesh = new Membership(lanMembership, a, 1, () => 0.5);
  mesh.start([b.mesh], 0);
  mesh.receive(gossip(update(b, "alive")), b.mesh, 1);
  return mesh;
}

function changes(effects: readonly MembershipEffect[]): string[] {
  return effects.flatMap((effect) =>
    effect.kind === "member" ? [`${effect.member.record.name} ${effect.member.status}`] : [],
  );
}

describe("membership", () => {
  it("asks all other seeds by both paths, and has joined once it knows a member", () => {
    const mesh = new Membership(lanMembership, a, 1, () => 0.5);
    const asked = mesh.start([a.mesh, b.mesh], 0).filter(({ kind }) => kind === "send");
    const join = { to: b.mesh, packet: { membership: { kind: "join" } } };
    expect(asked).toMatchObject([
      { ...join, over: "datagram" },
      { ...join, over: "stream" },
    ]);
    expect(mesh.joined).toBe(false);
    mesh.receive(gossip(update(b, "alive")), b.mesh, 1);
    expect(mesh.joined).toBe(true);
  });

  it("has joined at once without other seeds", () => {
    const mesh = new Membership(lanMembership, a, 1, () => 0.5);
    mesh.start([a.mesh], 0);
    expect(mesh.joined).toBe(true);
  });

  it("gossips once each time it becomes a voter or stops being one", () => {
    const mesh = meshOfTwo();
    mesh.changeSelf({ voter: false }, 10);
    expect(mesh.member("a")).toMatchObject({ record: { voter: false }, incarnation: 2 });
    const told = mesh.tick(mesh.deadlineMs()).flatMap((effect) => {
      return effect.kind === "send" ? (effect.packet.gossip ?? []) : [];
    });
    expect(told).toContainEqual(
      expect.objectContaining({ incarnation: 2, record: { ...a, voter: false } }),
    );
    mesh.changeSelf({ voter: false }, 20);
    expect(mesh.member("a")?.incarnation).toBe(2);
    mesh.changeSelf({ voter: true }, 30);
    expect(mesh.member("a")).toMatchObject({ record: { voter: true }, incarnation: 3 });
  });

  it.each(["suspect", "dead", "left"] as const)("refutes that it is %s", (status) => {
    const mesh = meshOfTwo();
    mesh.receive(gossip(update(a, status, 5)), b.mesh, 2);
    expect(mesh.member("a")).toMatchObject({ status: "alive", incarnation: 6 });
  });

  it("corrects a member that repeats a refuted accusation", () => {
    const mesh = meshOfTwo();
    mesh.receive(gossip(update(a, "suspect", 5)), b.mesh, 2);
    expect(mesh.receive(gossip(update(a, "suspect", 5)), b.mesh, 3)).toMatchObject([
      { kind: "send", to: b.mesh, packet: { gossip: [{ status: "alive", incarnation: 6 }] } },
    ]);
  });

  it("reports a lasting conflict about its name now and then, without raising its incarnation", () => {
    const mesh = meshOfTwo();
    const twin = update(record("a", "10.0.0.9"), "alive", 5);
    expect(mesh.receive(gossip(twin), b.mesh, 2)).toEqual([]);
    expect(mesh.receive(gossip(twin), b.mesh, 30_002)).toMatchObject([
      { kind: "conflict", with: a },
    ]);
    expect(mesh.receive(gossip(twin), b.mesh, 30_003)).toEqual([]);
    expect(mesh.member("a")?.incarnation).toBe(1);
  });

  it("believes a death in gossip, and only suspects after a death in a state", () => {
    const told = meshOfTwo();
    expect(changes(told.receive(gossip(update(b, "dead")), b.mesh, 2))).toEqual(["b dead"]);
    const read = meshOfTwo();
    const state: MeshPacket = {
      from: "c",
      membership: { kind: "state", updates: [update(b, "dead")] },
    };
    expect(changes(read.receive(state, b.mesh, 2))).toEqual(["b suspect"]);
  });

  it("suspects a silent member, declares it dead, and forgets it after the retention", () => {
    const mesh = meshOfTwo();
    const seen: string[] = [];
    for (let now = 2; now < 6000; now += 5)
      if (mesh.deadlineMs() <= now) seen.push(...changes(mesh.tick(now)));
    expect(seen).toEqual(["b suspect", "b dead"]);
    mesh.tick(lanMembership.deadRetentionMs + 60_000);
    expect(mesh.member("b")).toBeUndefined();
  });

  it("announces a restart at once, and waits for members that restart", () => {
    const sent = meshOfTwo().changeSelf({ pausing: true }, 5);
    const record = { name: "a", pausing: true };
    expect(sent).toMatchObject([{ to: b.mesh, packet: { gossip: [{ status: "alive", record }] } }]);
    const mesh = meshOfTwo();
    mesh.receive(gossip(update({ ...b, pausing: true }, "alive", 2)), b.mesh, 2);
    const seen: string[] = [];
    for (let now = 3; now < lanMembership.pauseMs; now += 5)
      if (mesh.deadlineMs() <= now) seen.push(...changes(mesh.tick(now)));
    expect(seen).toEqual(["b suspect"]);
    expect(changes(mesh.receive(gossip(update(b, "alive", 3)), b.mesh, 9000))).toEqual(["b alive"]);
  });

  it("forgets a member that left after the retention", () => {
    const mesh = meshOfTwo();
    mesh.receive(gossip(update(b, "left")), b.mesh, 2);
    mesh.tick(lanMembership.deadRetentionMs);
    expect(mesh.member("b")).toMatchObject({ status: "left" });
    mesh.tick(lanMembership.deadRetentionMs + 60_000);
    expect(mesh.member("b")).toBeUndefined();
  });

  it("keeps at most one rumour for each member, however many come and go", () => {
    const mesh = new Membership({ ...lanMembership, maxMembers: 10 }, a, 1, () => 0.5);
    mesh.start([b.mesh], 0);
    mesh.receive(gossip(update(b, "alive")), b.mesh, 1);
    for (let guest = 0; guest < 200; guest++) {
      const of = record(`guest-${guest}`, `10.0.1.${guest}`);
      mesh.receive(gossip(update(of, "alive"), update(of, "left")), b.mesh, 2);
    }
    const told = new Set<string>();
    for (let now = 3; now < 20_000; now += 50)
      for (const effect of mesh.tick(now))
        if (effect.kind === "send")
          for (const one of effect.packet.gossip ?? []) told.add(one.record.name);
    expect(told).toContain("guest-199");
    expect(told.size).toBeLessThanOrEqual(11);
  });

  it("reads waiting packets after its own pause before it declares deaths", () => {
    const mesh = meshOfTwo();
    mesh.receive(gossip(update(b, "suspect")), b.mesh, 2);
    expect(changes(mesh.tick(10_000))).toEqual([]);
    expect(changes(mesh.receive(gossip(update(b, "alive", 2)), b.mesh, 10_001))).toEqual([
      "b alive",
    ]);
  });

  it("gossips that it leaves, and ignores packets afterwards", () => {
    const mesh = meshOfTwo();
    const sent = mesh.leave(5).filter(({ kind }) => kind === "send");
    expect(sent).toMatchObject([{ to: b.mesh, packet: { gossip: [{ status: "left" }] } }]);
    expect(mesh.receive(gossip(update(b, "dead")), b.mesh, 6)).toEqual([]);
  });

  it("keeps the master of the highest term, and that the term lost it", () => {
    const mesh = meshOfTwo();
    const master = { term: 2, name: "b", address: "10.0.0.2", apiPort: 7440, grpcPort: 7441 };
    const news = (term: number, name: string | undefined): boolean =>
      mesh.announce({ ...master, term, name }, 2).length > 0;
    expect([news(2, "b"), news(1, "a"), news(2, "b"), news(2, undefined), news(2, "b")]).toEqual([
      true,
      false,
      false,
      true,
      false,
    ]);
    expect(mesh.master()).toMatchObject({ term: 2, name: undefined });
  });
});
