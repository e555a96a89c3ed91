import type { RaisedProblem } from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import {
  type Effect,
  plannedChangesFields,
  type PromiseView,
  type SurvivalSetting,
  type Thing,
  type WhatIfView,
} from "../../contract/what-if";
import {
  plannedChangesSchema,
  survivalSchema,
  whatIfSchema,
} from "../../contract/what-if-requests";
import { roleOfKind } from "../../model/access/declared";
import { readStored } from "../../model/definition/read";
import { everyRole } from "../../model/principal";
import { servicesRole } from "../../model/sharing/role";
import { type Sees, unfiltered } from "../../ports/control";
import type { BuiltInFramework } from "../../ports/framework";
import type { PlannedChanges } from "./settle";

/** The commands for users. Each throws ControlError. */
export interface WhatIfCommands {
  /** `nodes` die together. undefined: each node dies in turn. */
  whatIf(nodes?: readonly string[]): Promise<WhatIfView>;
  judgeSurvival(changes?: PlannedChanges): Promise<PromiseView>;
  survival(): SurvivalSetting;
  /** undefined: the program does not say. */
  putSurvival(servers: number | undefined): Promise<void>;
  problems(): RaisedProblem[];
}

/** Every authenticated client may see the machines, and so their master. */
function isSeen({ kind, name, service = name }: Thing, sees: Sees): boolean {
  if (kind === "cluster") return true;
  if (kind === "framework") return sees(undefined, everyRole);
  return kind === "job" || kind === "volume" ? sees(name, roleOfKind(kind)) : sees(service);
}

/** The advice for another owner's thing would name that thing. */
function seenOf<One extends Effect>(effects: readonly One[], sees: Sees): One[] {
  return effects
    .filter((one) => isSeen(one, sees))
    .map((one) =>
      !one.cause || isSeen(one.cause, sees)
        ? one
        : { ...one, cause: undefined, mend: undefined, recovery: undefined },
    );
}

const reading = { right: "read", role: servicesRole, spansRoles: true } as const;

export const whatIfFramework: BuiltInFramework<WhatIfCommands> = {
  name: "what-if",
  rules: {
    whatIf: {
      ...reading,
      doing: () => "ask what the death of a node would cost",
      only: ({ things, away, scenarios }, sees) => ({
        things: things.filter((one) => isSeen(one, sees)),
        away,
        scenarios: scenarios.map(({ nodes, effects }) => ({
          nodes,
          effects: seenOf(effects, sees),
        })),
      }),
    },
    judgeSurvival: {
      ...reading,
      doing: () => "ask whether the cluster survives a server",
      only: (view, sees) => ({
        ...view,
        breaches: seenOf(view.breaches, sees),
        ...(view.waiting && { waiting: seenOf(view.waiting, sees) }),
      }),
    },
    survival: { ...reading, only: unfiltered, doing: () => "see the cluster's promise" },
    putSurvival: {
      right: "operate",
      role: everyRole,
      doing: () => "say how many servers the cluster survives",
      done: (servers) => ({
        kind: "cluster",
        name: "",
        text: servers === undefined ? "removed 'survives'" : `set 'survives' to ${servers}`,
      }),
    },
    problems: {
      right: "read",
      role: everyRole,
      doing: () => "see whether the cluster survives a server",
      unseen: () => [],
    },
  },
  routes: [
    serve(api.whatIf, (commands, request) =>
      commands.whatIf(request.query(whatIfSchema).nodes?.split(",")),
    ),
    serve(api.judgeSurvival, (commands, request) => {
      const changes = request.body(plannedChangesSchema, "the changes");
      return commands.judgeSurvival(readStored(plannedChangesFields, changes));
    }),
    serve(api.survival, (commands) => commands.survival()),
    serve(api.putSurvival, (commands, request) =>
      commands.putSurvival(request.body(survivalSchema, "the setting").servers),
    ),
    serve(api.deleteSurvival, (commands) => commands.putSurvival(undefined)),
  ],
  problems: (commands) => commands.problems(),
};
