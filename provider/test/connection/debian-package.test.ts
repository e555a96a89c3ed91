/** Consul from apt, with a Debian archive on loopback. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith } from "../../../agent/test/needs";
import type { ToolProbe } from "../../../agent/test/needs";
import { ConsulSupply } from "../../src/connection";
import {
  debianArchive,
  debianPackage,
  ownMirrors,
} from "../../src/connection/supply/debian-package";
import { DebianArchive } from "./debian-archive";

jest.setTimeout(120_000);

const probe: ToolProbe = () =>
  ["apt-get", "dpkg-deb", "gpg"].some(
    (tool) => spawnSync(tool, ["--version"], { stdio: "ignore" }).status !== 0,
  )
    ? "apt-get, dpkg-deb or gpg is missing; they are there on Debian with gnupg"
    : undefined;

/** Another architecture than this machine's, whose own sources might have a Consul. */
const [arch, architecture] = process.arch === "x64" ? ["arm64", "arm64"] : ["x64", "amd64"];

describeWith("apt", probe, "Debian's Consul", () => {
  const archive = new DebianArchive();
  const cache = mkdtempSync(join(tmpdir(), "covey-debian-"));
  const prefix = join(cache, "covey/bin/consul-other");
  const target = `${prefix}-1.8.7`;

  beforeAll(() => archive.start(architecture));
  beforeEach(() => {
    archive.asked.length = 0;
    rmSync(join(cache, "covey"), { recursive: true, force: true });
  });
  afterAll(async () => {
    await archive.close();
    rmSync(cache, { recursive: true, force: true });
  });

  const fetch = (mirrors: readonly string[], keyring = archive.keyring, signal?: AbortSignal) => {
    const supply = new ConsulSupply([
      debianPackage({ mirrors: () => Promise.resolve(mirrors), keyring, silentSeconds: 1 }),
    ]);
    const operation = { info: () => undefined, ...(signal && { signal }) };
    return supply.fetch({ os: "linux", arch }, { prefix }, operation);
  };

  test("comes from the archive if the mirrors no longer have the suite", async () => {
    const { news } = await fetch([archive.at("gone"), archive.at("debian")]);
    expect(news).toContain(`downloaded from ${archive.at("debian")} (consul_1.8.7+test-1_`);
    expect(readFileSync(target, "utf8")).toContain("Consul v1.8.7");
    expect(archive.asked[0]).toBe("/gone/dists/bullseye/InRelease");
    expect(readdirSync(join(cache, "covey"))).toEqual(["bin"]);
  });

  test("is looked for at the machine's own mirrors, also before apt has their lists", async () => {
    const sources = join(cache, "sources.list");
    const lines = ["debian", "other"].map((path) => `deb ${archive.at(path)} bookworm main\n`);
    writeFileSync(sources, lines.join(""));
    const options = [
      `Dir::Etc::sourcelist=${sources}`,
      "Dir::Etc::sourceparts=/dev/null",
      `Dir::State::lists=${cache}`,
      "Dir::Cache::pkgcache=",
      "Dir::Cache::srcpkgcache=",
    ].flatMap((option) => ["-o", option]);
    expect(new Set(await ownMirrors(options))).toEqual(new Set([archive.at("debian")]));
  });

  test("comes from the mirror that is set, whose password no message shows", async () => {
    const mirror = archive.at("debian").replace("//", "//me:secret@");
    const mirrors = await debianArchive(mirror).mirrors();
    expect(mirrors).toEqual([mirror, expect.stringContaining("//archive.")]);
    expect((await fetch([mirror])).news).toContain(`downloaded from ${archive.at("debian")} (`);
    rmSync(target);
    const refused = fetch([mirror.replace("/debian", "/gone")]);
    await expect(refused).rejects.toThrow(/\/gone: .*Release/);
    await expect(refused).rejects.not.toThrow(/secret/);
  });

  test.each(["mirror.example/debian", "http://mirror.example/debian\nTrusted: yes"])(
    "refuses the setting %j",
    async (mirror) => {
      await expect(debianArchive(mirror).mirrors()).rejects.toThrow(
        "COVEY_DEBIAN_MIRROR is not an http or https URL",
      );
    },
  );

  test("is refused if it has a foreign signature", async () => {
    const other = new DebianArchive();
    await other.start(architecture);
    try {
      await expect(fetch([archive.at("debian")], other.keyring)).rejects.toThrow(
        /debian: .*(NO_PUBKEY|not signed|signatures)/,
      );
      expect(archive.asked.filter((url) => url.endsWith(".deb"))).toEqual([]);
    } finally {
      await other.close();
    }
  });

  test("names each mirror with the reason, and what to install where nothing checks them", async () => {
    await expect(fetch([archive.at("gone"), archive.at("none")])).rejects.toThrow(
      /\/gone: .*Release.*; .*\/none: .*Release/,
    );
    await expect(fetch([archive.at("debian")], "/nowhere/keyring.gpg")).rejects.toThrow(
      /\/nowhere\/keyring\.gpg, which is missing: install debian-archive-keyring/,
    );
  });

  test("fails at its deadline if the network does not answer, and at once after an interrupt", async () => {
    const interrupt = new AbortController();
    const sockets: Socket[] = [];
    const silent = createServer((socket) => sockets.push(socket.resume()));
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    const mirror = `http://127.0.0.1:${(silent.address() as AddressInfo).port}/debian`;
    try {
      await expect(fetch([mirror])).rejects.toThrow(/\/debian: Failed to fetch/);
      silent.once("connection", () => {
        interrupt.abort(new Error("interrupted"));
      });
      await expect(fetch([mirror], archive.keyring, interrupt.signal)).rejects.toThrow(
        /^interrupted$/,
      );
      expect(readdirSync(join(cache, "covey"))).toEqual([]);
    } finally {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => silent.close(resolve));
    }
  });
});
