export function ensureZooKeeperImage(_say: (line: string) => void): Promise<string> {
  return Promise.reject(new Error("unwritten"));
}
