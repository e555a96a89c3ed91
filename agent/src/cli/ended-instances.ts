/** The instances of a service that have ended and whose output the nodes keep. */
import type { EndedInstance, EndedView } from "../contract/history";
import type { ApiClient, CallOptions } from "../contract/index";
import { formatDuration } from "../contract/text/durations";
import type { Question } from "./question";
import { cell, table } from "./table";

export function endedQuestion(service: string): Question<EndedView> {
  return {
    ask: (client, call) => client.endedInstances(service, call),
    show: ({ instances, silent }) => {
      const list =
        instances.length === 0
          ? `no output of ended instances of '${service}' is kept\n`
          : table(["TASK", "NODE", "ENDED", "RAN", "OUTCOME", "EXIT"], instances.map(rowOf));
      if (silent.length === 0) return list;
      return `${list}the list may lack some: no answer from ${silent.join(", ")}\n`;
    },
  };
}

function rowOf({ task, node, atMs, ranMs, outcome, exitCode }: EndedInstance): string[] {
  const time = new Date(atMs).toISOString().replace(/\.\d+Z/, "Z");
  const ended = outcome === "lost" ? `after ${time}` : time;
  return [task, node, ended, formatDuration(ranMs), outcome, cell(exitCode?.toString())];
}

/** The newest first. Empty if the name is no service's, or the agent does not answer. */
export async function endedSince(
  client: Pick<ApiClient, "endedInstances">,
  service: string,
  since: string | undefined,
  call: CallOptions,
): Promise<EndedInstance[]> {
  // A task's id has dots, so it cannot be a service's name.
  if (service.includes(".")) return [];
  const { instances } = await client.endedInstances(service, call).catch(() => ({ instances: [] }));
  return instances.filter(({ atMs }) => since === undefined || atMs >= Date.parse(since));
}
