import { Ledger } from "./ledger";
import type { JobsScheduler, JobWrite } from "./scheduler";

describe("the ledger", () => {
  it("writes a record once if it changes twice within one piece of the master's work", async () => {
    let unwritten: JobWrite[] = [];
    const write = jest.fn(() => new Promise<void>(() => undefined));
    const ledger = new Ledger(
      { records: { write } } as unknown as ConstructorParameters<typeof Ledger>[0],
      { nextWrite: () => unwritten.pop() } as unknown as JobsScheduler,
    );
    for (const [revision, text] of ["begun", "placed"].entries()) {
      unwritten = [{ job: "a", revision, changes: new Map([["state/a", text]]) }];
      ledger.flush();
    }
    await Promise.resolve();
    expect(write.mock.calls).toEqual([[new Map([["state/a", "placed"]])]]);
  });
});
