import type { RaisedProblem } from "../../contract/index";
import { notifySchema, type NotifyView } from "../../contract/notify";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { NotifySettings } from "../../model/notify";
import type { Deed } from "../../ports/control/watch";
import type { BuiltInFramework } from "../../ports/framework";

/** The commands for users. Each throws ControlError. */
export interface AlertsCommands {
  notify(): NotifyView;
  /** `digest`: as `FrameworkRequest.digest`. */
  putNotify(settings: NotifySettings, digest: (text: string) => string): Promise<NotifyView>;
  deleteNotify(): Promise<void>;
  /** Resolves when every URL has answered or failed. */
  testNotify(): Promise<NotifyView>;
  receiverProblems(): RaisedProblem[];
}

const what = "the receivers of alerts";

function operating(doing: string, done: string, more: Pick<Deed, "isUrgent"> = {}) {
  return {
    right: "operate",
    doing: () => `${doing} ${what}`,
    done: () => ({ kind: "cluster", name: "", text: `${done} ${what}`, ...more }) as const,
  } as const;
}

export const alertsFramework: BuiltInFramework<AlertsCommands> = {
  name: "alerts",
  rules: {
    notify: { right: "read", doing: () => `see ${what}` },
    putNotify: operating("set", "set"),
    deleteNotify: operating("remove", "removed"),
    testNotify: operating("test", "tested", { isUrgent: true }),
    receiverProblems: { right: "read", doing: () => `see ${what}`, unseen: () => [] },
  },
  routes: [
    serve(api.notify, (alerts) => alerts.notify()),
    serve(api.putNotify, (alerts, request) =>
      alerts.putNotify(request.body(notifySchema, "'notify'"), (text) => request.digest(text)),
    ),
    serve(api.deleteNotify, (alerts) => alerts.deleteNotify()),
    serve(api.testNotify, (alerts) => alerts.testNotify()),
  ],
  problems: (alerts) => alerts.receiverProblems(),
};
