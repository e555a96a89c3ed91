import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { ensureStormJars } from "../../../scripts/images/storm/storm-jars";
import { fromDebian } from "../../../scripts/program-checks/tools";
import { inScratch } from "../../../scripts/setup-steps/debian-package";

/** `second` differs from `first` in one resource, and `classless` has nothing but that. */
export type Build = "first" | "second" | "classless";

/** Compiles CountingTopology.java, and serves its jars to the nodes. */
export class TopologyJars {
  readonly #jars = new Map<string, Buffer>();
  readonly #server = createServer(({ url }, response) => response.end(this.#jars.get(url ?? "")));

  async listen(address: string): Promise<void> {
    const javac = await fromDebian("javac", "default-jdk-headless");
    const libraries = join(await ensureStormJars(() => undefined), "lib-worker/*");
    await inScratch("topology", async (cwd) => {
      const pack = async (build: Build, ...content: string[]): Promise<void> => {
        await run("jar", ["--create", "--file", `${build}.jar`, ...content], { cwd });
        this.#jars.set(`/${build}.jar`, readFileSync(join(cwd, `${build}.jar`)));
      };
      mkdirSync(join(cwd, "classes"));
      writeFileSync(join(cwd, "build.txt"), "2");
      const options = ["--release", "17", "-proc:none", "-cp", libraries, "-d", "classes"];
      await run(javac, [...options, join(__dirname, "CountingTopology.java")], { cwd });
      await pack("first", "-C", "classes", ".");
      await pack("second", "build.txt", "-C", "classes", ".");
      await pack("classless", "build.txt");
    });
    await once(this.#server.listen(0, address), "listening");
  }

  jar(build: Build): { url: string; sha256: string } {
    const { address, port } = this.#server.address() as AddressInfo;
    const sha256 = createHash("sha256").update(this.#jars.get(`/${build}.jar`) ?? "");
    return { url: `http://${address}:${port}/${build}.jar`, sha256: sha256.digest("hex") };
  }

  stop(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}
