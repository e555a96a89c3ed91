export const platformPattern = {
  regex: /^linux\/[a-z0-9]{2,16}(\/v\d{1,2})?$/,
  rule: "a platform as Docker names it, such as linux/amd64 or linux/arm64",
} as const;

/** Docker's names, where they differ from those of Node.js. */
const architectures: Readonly<Record<string, string>> = {
  x64: "amd64",
  ia32: "386",
  ppc64: "ppc64le",
};

/** The platform of a machine, from `process.arch`. */
export function platformOfMachine(arch: string): string {
  return `linux/${architectures[arch] ?? arch}`;
}

/** Whether one of an image's platforms runs on a node. Docker chooses among variants such as `v7`. */
export function runsOn(platforms: readonly string[], node: string): boolean {
  return platforms.some((one) => `${one}/`.startsWith(`${node}/`));
}
