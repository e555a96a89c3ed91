/** The first byte of a binary message of `exec`. It is apart from the schemas, which the provider does not load. */
export const execStreams = { stdout: 1, stderr: 2 } as const;
