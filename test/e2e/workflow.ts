/** Decides what GitHub would do with the workflow of the guide on CI. */
import { runInNewContext } from "node:vm";
import { parse } from "yaml";
import { blockOf } from "./guide-blocks";

type Variables = Record<string, string>;

interface Workflow {
  readonly concurrency: { readonly group: string };
  readonly env: Variables;
  readonly jobs: {
    readonly stack: {
      readonly if: string;
      readonly environment: string;
      readonly env: Variables;
      readonly steps: readonly { readonly if?: string; readonly run?: string }[];
    };
  };
}

export interface WorkflowRun {
  readonly group: string;
  readonly environment: string;
  readonly env: Variables;
  /** The scripts of the steps that run. */
  readonly scripts: readonly string[];
}

export const workflowText = blockOf("ci.md", "runs-on:");

const repository = "acme/shop";

/** The contexts of GitHub's events. */
export const events = {
  push: { github: { event_name: "push", ref_name: "main" } },
  schedule: { github: { event_name: "schedule", ref_name: "main" } },
  byHand: (number: number | ""): object => ({
    github: { event_name: "workflow_dispatch", ref_name: "main" },
    inputs: { number },
  }),
  pullRequest: (
    action: string,
    { branch = "fix", from = repository, login = "ann" } = {},
  ): object => ({
    github: {
      event_name: "pull_request",
      head_ref: branch,
      ref_name: "12/merge",
      repository,
      event: {
        action,
        number: 12,
        pull_request: { head: { repo: { full_name: from } }, user: { login } },
      },
    },
  }),
};

/** undefined: the workflow skips its job. */
export function runFor(
  event: object,
  environments: Record<string, Variables> = {},
): WorkflowRun | undefined {
  const { concurrency, env: shared, jobs } = parse(workflowText) as Workflow;
  const env: Variables = {};
  const contexts = { inputs: {}, ...event, secrets: {}, env };
  const filled = (text: string): string =>
    text.replaceAll(/\$\{\{(.+?)\}\}/g, (_all, inner: string) => String(valueOf(inner, contexts)));
  if (!valueOf(jobs.stack.if, contexts)) return undefined;
  const environment = filled(jobs.stack.environment);
  contexts.secrets = environments[environment] ?? {};
  for (const [name, text] of Object.entries({ ...shared, ...jobs.stack.env }))
    env[name] = filled(text);
  const steps = jobs.stack.steps.filter((step) => valueOf(step.if ?? "true", contexts));
  const scripts = steps.flatMap(({ run }) => (run === undefined ? [] : filled(run)));
  return { group: filled(concurrency.group), environment, env, scripts };
}

/** The workflow's expressions mean the same in JavaScript, once a missing property is no error. */
function valueOf(expression: string, contexts: object): unknown {
  const format = (text: string, value: unknown): string => text.replace("{0}", String(value));
  return runInNewContext(expression.replaceAll(".", "?."), { ...contexts, format }) as unknown;
}
