/** Bytes as one word of HAProxy's configuration, whatever they are (manual 2.2). */
export function word(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => {
    const character = String.fromCharCode(byte);
    return /[\w/.-]/.test(character) ? character : `\\x${byte.toString(16).padStart(2, "0")}`;
  }).join("");
}

/** An ACL of clients' addresses. A line has at most 64 words, so each address gets its own. */
export function addressLines(acl: string, addresses: readonly string[]): string[] {
  return addresses.map((address) => `  acl ${acl} src ${address}`);
}
