import { VirtualClock } from "../../test/fakes/virtual-clock";
import { LeadershipTransfer } from "./leadership-transfer";

function begun() {
  const clock = new VirtualClock();
  const transfer = new LeadershipTransfer(clock);
  const ask = jest.fn();
  const outcome = transfer.begin("n2", ask).catch((error: unknown) => error);
  return { clock, transfer, ask, outcome };
}

describe("a transfer of leadership", () => {
  it("ends when the other is the master", async () => {
    const { transfer, outcome } = begun();
    transfer.masterElected({ name: "n2", term: 8 });
    expect(await outcome).toEqual({ name: "n2", term: 8 });
  });

  it("says who was elected instead", async () => {
    const { transfer, outcome } = begun();
    transfer.masterElected({ name: "n3", term: 8 });
    expect(await outcome).toMatchObject({ message: "n3 was elected in term 8, not n2" });
  });

  it("says that the master stays if the other was no candidate in two tries", async () => {
    const { clock, transfer, ask, outcome } = begun();
    transfer.resumed();
    clock.advance(1000);
    transfer.resumed();
    expect(await outcome).toMatchObject({
      fault: "conflict",
      message:
        "n2 did not stand for election in time: this agent stays the master. Check the load, disk and log of n2, or choose another voter",
    });
    clock.advance(1000);
    expect(ask).toHaveBeenCalledTimes(2);
  });

  it("makes no second try after it has ended", async () => {
    const { clock, transfer, ask, outcome } = begun();
    transfer.resumed();
    transfer.memberChanged("n2", "dead");
    await outcome;
    clock.advance(1000);
    expect(ask).toHaveBeenCalledTimes(1);
  });

  it.each(["left", "dead"] as const)("ends at once if the other is %s", async (status) => {
    const { transfer, outcome } = begun();
    transfer.memberChanged("n3", status);
    transfer.memberChanged("n2", "suspect");
    transfer.memberChanged("n2", status);
    expect(await outcome).toMatchObject({
      fault: "conflict",
      message: `n2 is ${status} and cannot become the master`,
    });
  });

  it("ends at its deadline without any master", async () => {
    const { clock, outcome } = begun();
    clock.advance(5000);
    expect(await outcome).toMatchObject({
      message: "no master was elected within 5 s after the transfer to n2 began",
    });
  });

  it("does not begin during another one", async () => {
    const { transfer, outcome } = begun();
    await expect(transfer.begin("n3", () => undefined)).rejects.toMatchObject({
      message: "leadership is already being transferred to n2",
    });
    transfer.memberChanged("n2", "left");
    await outcome;
    const next = transfer.begin("n3", () => undefined);
    transfer.masterElected({ name: "n3", term: 9 });
    expect(await next).toEqual({ name: "n3", term: 9 });
  });

  it("ignores elections while none is under way", () => {
    const transfer = new LeadershipTransfer(new VirtualClock());
    expect(() => {
      transfer.masterElected({ name: "n2", term: 8 });
      transfer.resumed();
    }).not.toThrow();
  });
});
