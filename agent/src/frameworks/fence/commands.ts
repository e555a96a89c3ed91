import { fenceSchema, type FenceView } from "../../contract/fence";
import type { RaisedProblem } from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { digestedFenceSecret } from "../../contract/secret-digest";
import type { FenceSettings } from "../../model/fence";
import { everyRole } from "../../model/principal";
import type { BuiltInFramework } from "../../ports/framework";

/** The commands for users. Each throws ControlError. */
export interface FenceCommands {
  fence(): FenceView;
  putFence(settings: FenceSettings, digest: string): Promise<void>;
  deleteFence(): Promise<void>;
  problems(): RaisedProblem[];
}

const what = "the cloud's fence";
const reading = { right: "read", role: everyRole, doing: () => `see ${what}` } as const;

function operating(doing: string, done: string) {
  return {
    right: "operate",
    role: everyRole,
    doing: () => `${doing} ${what}`,
    done: () => ({ kind: "cluster", name: "", text: `${done} ${what}` }) as const,
  } as const;
}

export const fenceFramework: BuiltInFramework<FenceCommands> = {
  name: "fence",
  rules: {
    fence: reading,
    putFence: operating("set", "set"),
    deleteFence: operating("remove", "removed"),
    problems: { ...reading, unseen: () => [] },
  },
  routes: [
    serve(api.fence, (commands) => commands.fence()),
    serve(api.putFence, (commands, request) => {
      const settings = request.body(fenceSchema, "the fence");
      return commands.putFence(settings, request.digest(digestedFenceSecret(settings.secret)));
    }),
    serve(api.deleteFence, (commands) => commands.deleteFence()),
  ],
  problems: (commands) => commands.problems(),
};
