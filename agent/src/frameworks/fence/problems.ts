import type { RaisedProblem } from "../../contract/index";
import type { FencedServer } from "../../model/fence";
import { everyRole } from "../../model/principal";

export function fencedProblem({ node, id }: FencedServer): RaisedProblem {
  const brief = "it was silent, so its server was powered off and the node forgotten";
  return {
    ...{ kind: "node", name: node, cause: "fenced", severity: "warning", role: everyRole },
    brief,
    message: `${brief}: start server ${id} again in the cloud, or give it a new number in the program and deploy`,
  };
}

export function waitingProblem({ node }: FencedServer, why: string): RaisedProblem {
  const brief = "it is silent, but the fence has not got its server off";
  return {
    ...{ kind: "node", name: node, cause: "fence-waits", severity: "error", role: everyRole },
    brief,
    message: `${brief} (${why}), so nothing takes over: power the server off yourself, and run 'covey forget ${node}'`,
  };
}

/** `failures`: the reason for each node. */
export function trialProblem(failures: readonly (readonly [string, string])[]): RaisedProblem[] {
  const [first] = failures;
  if (!first) return [];
  const more = failures.length > 1 ? ` and ${failures.length - 1} more` : "";
  const brief = `the fence could not power off node '${first[0]}'${more}`;
  return [
    {
      ...{ kind: "cluster", name: "fence", cause: "fence-fails", severity: "warning" },
      role: everyRole,
      brief,
      message: `${brief} (${first[1]}): check the fence's credentials and their rights, and deploy`,
    },
  ];
}
