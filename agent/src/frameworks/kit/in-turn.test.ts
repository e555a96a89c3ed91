import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { FrameworkHost } from "../../ports/framework";
import { inTurn } from "./in-turn";

type Event = Parameters<FrameworkHost["run"]>[0];

/** A master whose lease has lapsed, so that its events wait. */
function lapsed() {
  const waiting: Event[] = [];
  const host = { clock: new VirtualClock(), run: (event: Event) => waiting.push(event) };
  return { host, renew: () => waiting.flatMap((event) => event({ nowMs: 0, wallMs: 0 })) };
}

const revive = () => [{ kind: "revive" as const }];

describe("a request that arrives while the master's lease lapses", () => {
  it("is done when the lease returns", async () => {
    const { host, renew } = lapsed();
    const answer = inTurn(host, () => "run 1", revive);
    host.clock.advance(2999);
    expect(renew()).toEqual(revive());
    await expect(answer).resolves.toBe("run 1");
  });

  it("is never done after its refusal, or a job would run twice", async () => {
    const { host, renew } = lapsed();
    const work = jest.fn();
    const answer = inTurn(host, work, revive);
    host.clock.advance(3000);
    await expect(answer).rejects.toMatchObject({ fault: "deposed" });
    expect(renew()).toEqual([]);
    expect(work).not.toHaveBeenCalled();
  });

  it("gives its error to the client, and not to the event loop", async () => {
    const { host, renew } = lapsed();
    const answer = inTurn(host, (): unknown => JSON.parse("{"), revive);
    expect(renew()).toEqual([]);
    await expect(answer).rejects.toThrow("JSON");
  });
});
