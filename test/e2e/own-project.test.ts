/** Covey in a new project, as in the README: install, init, deploy, status, destroy. */
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { isFull } from "../../agent/test/share";
import { binDir, demoImage, repository } from "../../scripts/paths";
import { packForNpm } from "../../scripts/release/npm-package";
import { unpackNode } from "../../scripts/release/node-package";
import { ownPlatform } from "../../scripts/release/platform";
import { ensureTofu } from "../../scripts/setup-steps/terraform";
import { NewUser, npmOfMachine, programOnPath } from "./new-user";
import { lendName } from "./stand-in-images";

/**
 * Image in the program that `covey init` writes. The test gives its name to a local image, because
 * no registry can be reached.
 */
const publicImage = "nginx:stable";

/** The test installs from the package file, and in `npm run test:long` also from a git URL. */
const ways: readonly Way[] = [
  { from: "the package file", terraform: "tofu" },
  ...(isFull ? [{ from: "a git URL", terraform: "terraform" } as const] : []),
];

interface Way {
  readonly from: string;
  readonly terraform: "terraform" | "tofu";
}

describeWith("docker", dockerProbe, "Covey in a new project", () => {
  const work = mkdtempSync(join(tmpdir(), "covey-package-"));
  let leave: () => Promise<void> = () => Promise.resolve();
  let giveBack: (() => Promise<void>) | undefined;

  beforeAll(async () => {
    giveBack = await lendName(publicImage, demoImage);
  });
  afterEach(() => leave(), 180_000);
  afterAll(async () => {
    await giveBack?.();
    rmSync(work, { recursive: true, force: true });
  });

  /** The argument of `npm install`. */
  const sources: Readonly<Record<string, () => Promise<string>>> = {
    "the package file": () => packForNpm(work),
    "a git URL": () => Promise.resolve(`git+file://${repository}`),
  };

  it.each(ways)(
    "goes from an empty folder to a healthy service, by $from and $terraform",
    async (way) => {
      const { from, terraform } = way;
      const user = new NewUser({
        project: `own-${terraform}`,
        programs: await programsFor(way),
        env: {
          ...(await npmOfMachine()),
          ...(terraform === "tofu" && { TERRAFORM_BINARY_NAME: "tofu" }),
        },
      });
      leave = async () => {
        if ((await user.remains()).length > 0)
          await user.tries("npx", "cdktn", "destroy", "--auto-approve");
        user.leave();
      };
      await user.runs("npm", "install", (await sources[from]?.()) ?? "");
      expect(await user.runs("npx", "covey", "init")).toContain("npx covey deploy");
      await user.runs("npx", "tsc", "--noEmit");
      expect(await user.runs("npx", "covey", "deploy", "--yes")).toContain(
        "+ add service web: 3 instances",
      );
      expect(await user.runs("npx", "covey", "status")).toMatch(/VOTERS +3 of 3 alive/);
      expect(await user.runs("npx", "covey", "services")).toMatch(/web +\S+ +running +3 +3 +3/);
      expect(await user.runs("npx", "cdktn", "diff")).toContain("No changes");
      await user.runs("npx", "covey", "plan", "--check");
      await user.runs("npx", "cdktn", "destroy", "--auto-approve");
      expect(await user.remains()).toEqual([]);
    },
    1_800_000,
  );

  /**
   * Programs on the user's PATH. With OpenTofu: the Node.js of a release. With Terraform: this machine's
   * Node.js. Without Consul, the provider would ask HashiCorp for it.
   */
  async function programsFor({ terraform }: Way): Promise<Record<string, string>> {
    const found = (name: string): string => realpathSync(join(binDir, name));
    const both = { npm: programOnPath("npm"), npx: programOnPath("npx"), consul: found("consul") };
    if (terraform === "terraform")
      return { ...both, node: process.execPath, [terraform]: found("terraform") };
    const { program } = await unpackNode(ownPlatform() ?? "linux_amd64", join(work, "node"));
    return { ...both, node: program, [terraform]: await ensureTofu() };
  }
});
