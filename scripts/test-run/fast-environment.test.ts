it("keeps the lines of stack traces, although it wraps each module", () => {
  expect(new Error("here").stack?.split("\n")[1]).toMatch(/fast-environment\.test\.ts:2:10\b/);
});
