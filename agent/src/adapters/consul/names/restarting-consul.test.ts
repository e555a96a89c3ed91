import { rcode, rcodeOf } from "./message";
import { RestartingConsul } from "./restarting-consul";

const answerOf = (code: number, records = 0): Buffer =>
  Buffer.from([0, 7, 0x80, code, 0, 1, 0, records, 0, 0, 0, 0]);
const found = answerOf(rcode.noError, 1);
const denied = answerOf(rcode.nameError);
const failed = answerOf(rcode.serverFailure);

/** A name server that has run for a minute. `script`: Consul's answer by the time since then. */
function askedWhile(script: (ms: number) => Buffer | undefined) {
  let nowMs = -60_000;
  const consul = new RestartingConsul({
    nowMs: () => nowMs,
    pause: (ms) => Promise.resolve(void (nowMs += ms)),
  });
  const ask = (): Promise<Buffer> => {
    const answer = nowMs < 0 ? found : script(nowMs);
    return answer ? Promise.resolve(answer) : Promise.reject(new Error("refused"));
  };
  return async (atMs: number) => {
    if (nowMs < 0) await consul.answer(ask);
    nowMs = atMs;
    const answer = await consul.answer(ask);
    return { code: answer && rcodeOf(answer), heldMs: nowMs - atMs };
  };
}

describe("a question to the node's Consul", () => {
  it.each([
    ["a name", found],
    ["no such name", denied],
  ])("is answered at once while Consul runs: %s", async (_what, answer) => {
    expect(await askedWhile(() => answer)(5000)).toEqual({ code: rcodeOf(answer), heldMs: 0 });
  });

  it("waits while Consul finds another server, but fails at once after two seconds of failures", async () => {
    const brief = askedWhile((ms) => (ms < 300 ? failed : found));
    expect(await brief(0)).toEqual({ code: rcode.noError, heldMs: 300 });
    const lasting = askedWhile(() => failed);
    expect(await lasting(0)).toEqual({ code: rcode.serverFailure, heldMs: 2000 });
    expect(await lasting(5000)).toEqual({ code: rcode.serverFailure, heldMs: 0 });
  });

  it("waits while Consul is unavailable, has no leader, and replays its log", async () => {
    const stages = [undefined, failed, denied, found];
    const asked = askedWhile((ms) => stages[Math.floor(ms / 900)]);
    expect(await asked(0)).toEqual({ code: rcode.noError, heldMs: 2700 });
  });

  it("gets 'no such name' a second after Consul is back, and from then on at once", async () => {
    const asked = askedWhile((ms) => (ms < 500 ? undefined : denied));
    expect(await asked(0)).toEqual({ code: rcode.nameError, heldMs: 1500 });
    expect(await asked(1600)).toEqual({ code: rcode.nameError, heldMs: 0 });
  });

  it("fails within five seconds, and at once when Consul stays away", async () => {
    const asked = askedWhile(() => undefined);
    expect(await asked(0)).toEqual({ code: undefined, heldMs: 4900 });
    expect(await asked(20_000)).toEqual({ code: undefined, heldMs: 0 });
  });
});
