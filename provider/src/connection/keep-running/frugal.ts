/**
 * Settings that make the agent's Node.js small, because allocators trade memory for speed. One
 * malloc arena, a small young generation and
 * compact code save 13 MB of an idle agent. Returning free memory from 128 KiB on saves 5 MB more:
 * by default glibc raises that limit to
 * twice the largest block ever freed, and the first such block is the program's own text.
 */
export const frugalEnvironment = {
  MALLOC_ARENA_MAX: "1",
  MALLOC_TRIM_THRESHOLD_: "131072",
  // A variable, because a single executable, which `runtime` may name, takes heap sizes only from
  // here.
  NODE_OPTIONS: "--max-semi-space-size=1",
} as const;

export const frugalFlag = "--optimize-for-size";

/** The environment in the form that a shell's `export` takes, and systemd in a unit. */
export const frugalSettings = Object.entries(frugalEnvironment)
  .map(([name, value]) => `${name}=${value}`)
  .join(" ");
