import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { StepAlone } from "./step-alone";

describe("the cdktf that setup uses", () => {
  let alone: StepAlone;
  beforeEach(() => void (alone = new StepAlone()));
  afterEach(() => {
    alone.remove();
  });

  it("is cdktn-cli, installed once from its lock file", async () => {
    const step = "cdktf.ensureCdktf()";
    alone.put("npm", '[ -f package-lock.json ] && mkdir -p node_modules/.bin && echo "$*" >args');
    const [, uses = ""] = (await alone.run(step)).stdout.split("uses ");
    expect(uses).toMatch(/\/covey\/cdktn-cli-\w+\/node_modules\/\.bin\/cdktn\n$/);
    expect(existsSync(join(uses.trim(), "../../../args"))).toBe(true);
    alone.put("npm", "exit 1");
    expect((await alone.run(step)).stdout).toBe(`uses ${uses}`);
  });

  it("is none where npm fails, and nothing stays behind", async () => {
    alone.put("npm", "echo no such package >&2; exit 1");
    const { code, stderr } = await alone.run("cdktf.ensureCdktf()");
    expect(code).toBe(1);
    expect(stderr).toContain("no such package");
    expect(readdirSync(join(alone.home, "covey"))).toEqual([]);
  });
});
