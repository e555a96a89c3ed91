import { contains } from "./ipv4-block";

/**
 * Clouds tell a machine's keys and user data at these addresses. Most use a link-local one
 * (RFC 3927), and Alibaba Cloud uses the second.
 */
export const metadataBlocks: readonly string[] = ["169.254.0.0/16", "100.100.100.200/32"];

export function isMetadata(address: string): boolean {
  return metadataBlocks.some((block) => contains(block, address));
}
