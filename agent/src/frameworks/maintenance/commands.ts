import { type Objection, shutdownSchema, type ShutdownView } from "../../contract/maintenance";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { everyRole } from "../../model/principal";
import type { BuiltInFramework } from "../../ports/framework";

/** The commands for users. Each throws ControlError. */
export interface MaintenanceCommands {
  objections(): Promise<Objection[]>;
  shutdown(): ShutdownView;
  /** Begins the shutdown of these nodes, or renews its lease. Resolves to whether it began. */
  putShutdown(nodes: readonly string[], reason?: "reboot"): Promise<boolean>;
  /** The nodes that have not gone down take tasks again. */
  cancelShutdown(): Promise<void>;
}

const reading = { right: "read", role: everyRole } as const;
const operating = { right: "operate", role: everyRole } as const;
const deed = (text: string) => ({ kind: "cluster", name: "", text }) as const;

export const maintenanceFramework: BuiltInFramework<MaintenanceCommands> = {
  name: "maintenance",
  rules: {
    objections: { ...reading, doing: () => "ask all services whether they are whole" },
    shutdown: { ...reading, doing: () => "see the shutdown" },
    putShutdown: {
      ...operating,
      doing: () => "shut nodes down",
      done: (nodes, reason) => {
        const named = nodes.length > 5 ? `${nodes.length} nodes` : nodes.join(", ");
        const text = `stopped the tasks of ${named} for a ${reason ?? "shutdown"}`;
        return { ...deed(text), hasChanged: (began) => began !== false };
      },
    },
    cancelShutdown: {
      ...operating,
      doing: () => "cancel the shutdown",
      done: () => deed("cancelled the shutdown"),
    },
  },
  routes: [
    serve(api.objections, (commands) => commands.objections()),
    serve(api.shutdown, (commands) => commands.shutdown()),
    serve(api.putShutdown, async (commands, request) => {
      const { nodes, reason } = request.body(shutdownSchema, "the shutdown");
      await commands.putShutdown(nodes, reason);
    }),
    serve(api.cancelShutdown, (commands) => commands.cancelShutdown()),
  ],
};
