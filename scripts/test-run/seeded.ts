import type * as FastCheck from "fast-check";

// Left alone, fast-check takes its seed from the clock. A file without properties need not load it.
jest.doMock("fast-check", () => {
  const real = jest.requireActual<typeof FastCheck>("fast-check");
  real.configureGlobal({ seed: Number(process.env["COVEY_TEST_SEED"] ?? 1) });
  return real;
});
