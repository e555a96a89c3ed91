import { type ConsulAnswer, type ConsulCall, parseAnswer } from "../http";
import type { KeyReader } from "./difference";
import { kvPath, pairsIn, toWire } from "./transaction";

/** The reads of `readDifference`, by Consul's API. They throw ConsulError. */
export function keyReader(
  call: ConsulCall,
  datacenter: Readonly<Record<string, string>>,
  deadlineMs: number,
): KeyReader {
  const query = { ...datacenter, consistent: "true" };
  const get = async (prefix: string, more: object): Promise<ConsulAnswer | undefined> => {
    const asked = { path: kvPath(prefix), query: { ...query, ...more }, deadlineMs };
    const answer = await call({ method: "GET", ...asked });
    return answer.status === 200 ? answer : undefined;
  };
  return {
    list: async (prefix) => {
      const answer = await get(prefix, { keys: "true" });
      return answer && { index: answer.index, keys: parseAnswer(answer) as string[] };
    },
    indexOf: async (prefix) => (await get(prefix, onlyIndex))?.index,
    read: async (parts) => {
      const asked = { path: "/v1/txn", query, body: parts.map(toWire), isLong: true, deadlineMs };
      const answer = await call({ method: "PUT", ...asked });
      return answer.status === 200 ? pairsIn(answer) : undefined;
    },
  };
}

/** The query with the shortest answer that has the index of all keys below a prefix. */
export const onlyIndex = { keys: "true", separator: "/" } as const;
