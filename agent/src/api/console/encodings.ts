import type { FastifyRequest } from "fastify";

/** Whether the client can read an answer that is compressed in this way. */
export function accepts({ headers }: FastifyRequest, encoding: "br" | "gzip"): boolean {
  return (headers["accept-encoding"] ?? "").split(",").some((entry) => {
    const [name, weight = "q=1"] = entry.split(";").map((part) => part.trim());
    return name === encoding && Number(weight.slice("q=".length)) > 0;
  });
}
