import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../scripts/command";
import type { LabHost } from "../../scripts/lab/lab-host";
import { inScratch } from "../../scripts/setup-steps/debian-package";

const patiently = { deadlineMs: 600_000 };

/** Installs a Debian package. Only the hosts' own files and packet rules change. */
export async function installOnHosts(name: string, hosts: readonly LabHost[]): Promise<void> {
  await inScratch(name, async (folder) => {
    mkdirSync(join(folder, "partial"));
    const only = ["--download-only", "--reinstall", "--no-install-recommends", "--yes"];
    const settings = [
      `Dir::Cache::archives=${folder}`,
      "APT::Sandbox::User=root",
      "Debug::NoLocking=1",
    ];
    await run(
      "apt-get",
      ["install", ...only, ...settings.map((one) => `-o${one}`), name],
      patiently,
    );
    const files = readdirSync(folder).filter((file) => file.endsWith(".deb"));
    for (const one of hosts) {
      for (const file of files)
        await on(one, `cat >/tmp/${file}`, readFileSync(join(folder, file)));
      await on(
        one,
        "DEBIAN_FRONTEND=noninteractive dpkg -i --no-triggers --force-unsafe-io /tmp/*.deb >/tmp/dpkg.log",
      );
    }
  });
}

function on(host: LabHost, script: string, input = Buffer.alloc(0)): Promise<string> {
  const [first, ...words] = host.enterCommand(["sh", "-ec", script]);
  return run(first, words, { ...patiently, input });
}
