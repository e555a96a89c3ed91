/**
 * Settings that make the agent's Node.js small, because allocators trade memory for speed. malloc
 * gets one arena. Returning free memory from 128 KiB on saves 5 MB: by default glibc raises that
 * limit to twice the largest block ever freed, and the first such block is the program's own text.
 * Mapping blocks of 30 kB one by one saves 4 MB: V8's parser takes many of 32 KiB, and leaves holes.
 * V8's young generation reaches its limit only in a large heap (agent/src/adapters/system/heap.ts).
 */
export const frugalEnvironment = {
  MALLOC_ARENA_MAX: "1",
  MALLOC_TRIM_THRESHOLD_: "131072",
  MALLOC_MMAP_THRESHOLD_: "30000",
  // A variable, because a single executable, which `runtime` may name, takes heap sizes only from
  // here.
  NODE_OPTIONS: "--max-semi-space-size=16",
} as const;

/** V8's compilation cache would keep the text of all of `covey.js`, of which a process uses a part. */
export const frugalFlags = ["--no-compilation-cache"] as const;

/** The environment in the form that a shell's `export` takes, and systemd in a unit. */
export const frugalSettings = Object.entries(frugalEnvironment)
  .map(([name, value]) => `${name}=${value}`)
  .join(" ");
