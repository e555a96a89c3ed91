import { failFast, waitFor, WaitedInVain, waitToPass } from "./wait";

describe("waiting", () => {
  it("ends with the first answer that is one", async () => {
    const answers = [undefined, undefined, "here"];
    expect(
      await waitFor({ what: "it", deadlineMs: 1000, everyMs: 1 }, () =>
        Promise.resolve(answers.shift()),
      ),
    ).toBe("here");
  });

  it("ends in vain with what was last wrong", async () => {
    const waiting = waitFor({ what: "DNS to answer", deadlineMs: 5, everyMs: 1 }, () =>
      Promise.reject<string>(new Error("refused")),
    );
    await expect(waiting).rejects.toThrow(WaitedInVain);
    await expect(waiting).rejects.toThrow(
      "waited 0.005 s for DNS to answer, in vain; last: refused",
    );
  });

  it("does not blame an error that has passed", async () => {
    const now = jest.spyOn(performance, "now").mockReturnValue(0);
    const look = jest.fn(() => {
      now.mockReturnValue(1000);
      return Promise.resolve<string | undefined>(undefined);
    });
    look.mockRejectedValueOnce(new Error("refused"));
    const waiting = waitFor({ what: "it", deadlineMs: 1000, everyMs: 1 }, look);
    await expect(waiting.finally(() => now.mockRestore())).rejects.toThrow(/in vain$/);
  });

  it("ends at once when aborted, with the reason", async () => {
    const controller = new AbortController();
    const waiting = waitFor({ what: "it", deadlineMs: 60_000, signal: controller.signal }, () =>
      Promise.resolve<string | undefined>(undefined),
    );
    controller.abort(new Error("Ctrl-C"));
    await expect(waiting).rejects.toThrow();
    expect(controller.signal.aborted).toBe(true);
  });

  it.each([0, "", null, true])(
    "keeps waiting on false, and takes %p as a result",
    async (result) => {
      const answers = [false, undefined, result];
      expect(await waitFor("it", () => answers.shift())).toBe(result);
    },
  );

  it("does not compile with a check that can never succeed", async () => {
    // @ts-expect-error -- the check resolves to nothing
    await expect(waitFor("it", 0, () => Promise.resolve())).rejects.toThrow("waited 0 s for it");
    // @ts-expect-error -- the check returns nothing
    await expect(waitFor("it", 0, () => undefined)).rejects.toThrow(WaitedInVain);
  });

  it("repeats an assertion until it passes, with a step after each pause", async () => {
    let steps = 0;
    const patience = { deadlineMs: 60_000, afterPause: () => steps++ };
    await waitToPass("two steps", patience, () => expect(steps).toBe(2));
    expect(steps).toBe(2);
  });

  it("ends with the first error if it fails fast", async () => {
    const look = jest.fn(() => Promise.resolve(true)).mockRejectedValueOnce(new Error("broken"));
    await expect(waitFor("it", failFast(60_000), look)).rejects.toThrow(/^broken$/);
  });

  it.each([() => "the log", () => Promise.reject(new Error("the log"))])(
    "adds the explanation, or its failure, to the last error (%#)",
    async (explain) => {
      const check = () => Promise.reject(new Error("refused"));
      await expect(waitToPass("it", { deadlineMs: 0, explain }, check)).rejects.toThrow(
        "last: refused\nthe log",
      );
    },
  );
});
