/** Bytes as one word of HAProxy's configuration, whatever they are (manual 2.2). */
export function word(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => {
    const character = String.fromCharCode(byte);
    return /[\w/.-]/.test(character) ? character : `\\x${byte.toString(16).padStart(2, "0")}`;
  }).join("");
}

/** Lines that only HAProxy 3.0 and later understand. */
export function sinceVersion3(lines: readonly string[]): string[] {
  return [".if version_atleast(3.0)", ...lines, ".endif"];
}

/** The requested host without its port. A host name means the same with a final dot. */
export const requestedHost = "req.hdr(host),field(1,:),lower,rtrim(.)";

/** An ACL of clients' addresses. A line has at most 64 words, so each address gets its own. */
export function addressLines(acl: string, addresses: readonly string[]): string[] {
  return addresses.map((address) => `  acl ${acl} src ${address}`);
}
