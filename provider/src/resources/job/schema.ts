import { jobInputFields, provisionInputFields } from "@covey/agent/contract";
import { attributes, requiresReplace, types } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf, withMore } from "../defined/attributes";
import { constraintValues, distinctNames, secretsAndFilesFit } from "../service/rules";
import { programDigestAttribute } from "../service/schema";
import { jobTimeouts } from "../timeouts";
import { containersOfRun, timesOfJob, yieldsRepeats } from "./rules";

const { bool, list, string } = attributes;

/** Attributes with the same form as in the API. */
const { name, provision, ...same } = jobInputFields;
export const sameFields = same;

const defined = attributesOf(sameFields);
const provided = attributesOf(provisionInputFields);

export const jobSchema = {
  description:
    "A job: work that starts, does something and ends. It runs by a schedule, after other jobs, or on request (`covey run NAME`). A change applies from the next run. Destroying it stops its runs. Import it with its name; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  validators: [timesOfJob, containersOfRun, yieldsRepeats, secretsAndFilesFit],
  attributes: {
    id: string({ computed: true, description: "`CLUSTER/NAME`." }),
    name: withMore(attributesOf({ name }).name, { planModifiers: [requiresReplace()] }),
    cluster: string({
      required: true,
      sensitive: true,
      description: "The cluster's `access_key`.",
    }),
    ...defined,
    ...provided,
    ports: withMore(defined.ports, { validators: [distinctNames] }),
    constraints: withMore(defined.constraints, { validators: [constraintValues] }),
    run_on_deploy: bool({
      optional: true,
      description:
        "An apply that creates or changes the job also runs it, and fails unless the run succeeds within an hour, or within `timeout_ms` if that is longer. Resources that depend on the job wait for the run.",
    }),
    backs_up: list(types.string, {
      optional: true,
      description:
        "With `run_on_deploy`: the apply backs these volumes up before the run, and again after it. Those backups prune nothing.",
    }),
    program_digest: programDigestAttribute,
    timeouts: jobTimeouts,
    schedule_in_words: string({
      computed: true,
      description:
        "How Covey reads the schedule, such as `at 02:00 on Monday to Friday (Europe/Berlin)`. The plan shows it.",
    }),
    next_runs: list(types.string, {
      computed: true,
      description:
        "The next three times of the schedule, in UTC, as of the last change of the schedule. `covey jobs` shows the present ones.",
    }),
  },
} as const;

export type JobModel = Model<typeof jobSchema>;
export type JobPlan = PlanModel<typeof jobSchema>;
