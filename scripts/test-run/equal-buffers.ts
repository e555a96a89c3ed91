/** `@types/jest` lacks this part of jest's API. */
const extensible = expect as unknown as { addEqualityTesters(testers: unknown[]): void };

// jest compares two buffers byte by byte, and then key by key, which takes seconds for a megabyte.
// Buffers that differ are left to jest.
extensible.addEqualityTesters([
  (a: unknown, b: unknown) =>
    Buffer.isBuffer(a) && Buffer.isBuffer(b) && a.equals(b) ? true : undefined,
]);
