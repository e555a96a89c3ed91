import { join } from "node:path";
import { Fn } from "../engine";
import { listOf } from "../late";
import { literal } from "../literal";
import { withoutComments } from "../program-text";
import { readProjectFiles } from "../project-files";
import type { Blocks } from "./blocks";
import type { CloudProps } from "./props";
import { requireProvider } from "./providers";

/**
 * The settings for cloud-init of one server. The deploy makes the server's host key, so that it
 * recognises the server at the first login.
 */
export function userDataOf(
  blocks: Blocks,
  { number, address }: { readonly number: number; readonly address: string },
  { sshKeys, firstBoot }: CloudProps,
): { readonly userData: string; readonly hostKey: string } {
  requireProvider(blocks, "tls");
  const key = blocks.resource("tls_private_key", number, { algorithm: "ED25519" });
  const hostKey = Fn.trimspace(key.getStringAttribute("public_key_openssh"));
  const settings = blocks.local(`${number}_cloud_init`, {
    ssh_keys: {
      ed25519_private: key.getStringAttribute("private_key_openssh"),
      ed25519_public: hostKey,
    },
    // Each image has its own usual user, and servers of different images must have the same login.
    disable_root: false,
    ssh_authorized_keys: listOf("sshKeys", sshKeys),
    ssh_pwauth: false,
    bootcmd: [["sh", "-c", script("close-metadata.sh"), "sh", address]],
    ...(firstBoot !== undefined && { runcmd: [["sh", "-c", firstBoot]] }),
  });
  // JSON is also YAML.
  return { userData: `#cloud-config\n\${jsonencode(${settings})}`, hostKey };
}

function script(name: string): string {
  const [file] = readProjectFiles("addServers", join(__dirname, "program", name));
  return literal(withoutComments(name, file?.text ?? ""));
}
