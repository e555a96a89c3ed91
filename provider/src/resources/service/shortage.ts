/** A deploy's messages for instances that lack a place through no fault of their version, as with a dead server. */
import { leastOf, type ServiceView } from "@covey/agent/contract";
import { PluginError } from "../../plugin";
import { sentence } from "../problems";

/** No instance runs in any version, so nothing can meet an old one, and the deploy may go on. */
export function isWhollyAbsent({ shortage, running }: ServiceView): boolean {
  return shortage?.state === "held" && running === 0;
}

/** The warning for a service whose instances run as far as they have a place. */
export function missingInstances(view: ServiceView): [summary: string, detail: string] | undefined {
  const { spec, shortage, updated, nodes, problem } = view;
  const lost = lostSentence(view);
  if (isWhollyAbsent(view))
    return [
      `Service '${spec.name}' does not run, because its node is lost`,
      `${lost}The cluster keeps this version, and starts it when the node is back or the service has another place.${problem === undefined ? "" : `\n\n${sentence(problem)}`}`,
    ];
  if (shortage?.state !== "updated") return undefined;
  if (nodes !== undefined)
    return [
      `Service '${spec.name}' is deployed only on the nodes that are available`,
      `${lost}A node gets this version when it returns.`,
    ];
  return [
    `Service '${spec.name}' runs ${updated} of its ${leastOf(spec)} instances`,
    `${lost}The other instances start in this version as soon as they have a place.${problem === undefined ? "" : `\n\n${sentence(problem)}`}`,
  ];
}

/** The deploy must not go on, because other resources may depend on the change. */
export function heldError(view: ServiceView): PluginError {
  const { spec, problem } = view;
  const why = problem === undefined ? "" : `${sentence(problem)}\n\n`;
  return new PluginError(
    `Service '${spec.name}' waits for a node that is lost`,
    `${lostSentence(view)}${why}The cluster keeps the new version, and 'covey why ${spec.name}' shows how far it is. Deploy again when it has finished. To deploy other changes before that, undo this one in the program.`,
  );
}

export function lostJobError({
  spec,
  problem = "its job ran on a node that is lost",
}: ServiceView): PluginError {
  return new PluginError(`Service '${spec.name}' waits for a node that is lost`, sentence(problem));
}

function lostSentence({ shortage }: ServiceView): string {
  const names = (shortage?.lostNodes ?? []).map((node) => `'${node}'`);
  if (names.length === 0) return "";
  return names.length === 1
    ? `Node ${names.join()} is lost. `
    : `Nodes ${names.join(", ")} are lost. `;
}
