import { pinnedNodes } from "../../provider/src/connection/supply/pinned-node";
import { inNodesWords, isLinux, type LinuxPlatform, type Platform } from "./platform";

/** The oldest Node.js that runs the bundles; `engines` in package.json has the same version. */
const oldest = 26;
const wanted = `Node.js ${oldest} or newer`;

/**
 * The program that Terraform starts: a shell script, because it can report what is missing, and can
 * use another Node.js where its own cannot run (Alpine). It uses no other program. It does not ask
 * Node.js for its version, which would cost another start; `checkNode` checks that from inside.
 */
export function launcherFor(platform: Platform): string {
  return `#!/bin/sh
# Starts the Covey provider with the Node.js that COVEY_NODE names, else with its own where that runs, else with node on PATH.
# Terraform calls it by a relative path, which --require would take for a package's name.
here=$(cd "\${0%/*}" && pwd)
why=
${isLinux(platform) ? startOwn(platform) : ""}node=\${COVEY_NODE:-node}
if command -v "$node" >/dev/null 2>&1; then
  exec "$node" --require "$here/lib/check-node.js" "$here/provider.js" "$@"
fi
# Of a plugin that does not start, Terraform shows only what it wrote to standard output.
[ -n "$TF_PLUGIN_MAGIC_COOKIE" ] || exec >&2
echo "terraform-provider-covey needs ${wanted} and finds no '$node': install it, or set COVEY_NODE to the path of one.$why"
exit 1
`;
}

function startOwn(platform: LinuxPlatform): string {
  return `if [ ! -e ${pinnedNodes[platform].linker} ]; then
  why=" The one that it brings needs glibc, which this system lacks: Debian's images have it, Alpine's do not."
elif [ -z "$COVEY_NODE" ]; then
  exec "$here/runtimes/${inNodesWords(platform)}" "$here/provider.js" "$@"
fi
`;
}

/**
 * Loaded before the bundle, which an older Node.js could not even parse. Written in JavaScript that
 * any version can run.
 */
export const checkNode = `if (parseInt(process.versions.node) < ${oldest}) {
  (process.env.TF_PLUGIN_MAGIC_COOKIE ? process.stdout : process.stderr).write(
    "terraform-provider-covey needs ${wanted}, and " + process.execPath + " is " + process.version +
      ": install a newer one, or set COVEY_NODE to the path of one.\\n"
  );
  process.exit(1);
}
`;
