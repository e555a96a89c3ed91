import { scheduleProblem, yieldingJobProblems } from "@covey/agent/contract";
import { custom } from "../../plugin";
import type { Problem, Validator } from "../../plugin";
import { contradictingEverywhere } from "../service/rules";

/** Any value may be unknown. */
type Fields = Readonly<Record<string, unknown>>;

/** The cluster would refuse such a job, too, but only during the apply. */
export const timesOfJob: Validator<Fields> = custom(
  "a job has a `schedule`, or follows others in `after`, or neither",
  (job) => [...scheduleProblems(job), ...parentProblems(job)],
);

export const containersOfRun: Validator<Fields> = custom(
  "`everywhere` is not combined with `parallel` or constraints that compare nodes",
  (job) => {
    const { everywhere, parallel } = job;
    const problems = contradictingEverywhere(job);
    return everywhere === true && typeof parallel === "number" && parallel > 1
      ? [...problems, contradiction("parallel", "everywhere", `it is ${parallel}`)]
      : problems;
  },
);

export const yieldsRepeats: Validator<Fields> = custom(
  "`yields` needs `may_repeat`",
  ({ yields, may_repeat: mayRepeat }) =>
    yieldingJobProblems({
      yields: yields === true,
      mayRepeat: mayRepeat !== null && mayRepeat !== false,
    }).map(({ path, message }) => ({
      path,
      rule: "Must be combined with `may_repeat`",
      problem: message,
    })),
);

function scheduleProblems({ schedule, time_zone: timeZone }: Fields): Problem[] {
  if (schedule === null && typeof timeZone === "string")
    return [
      {
        path: ["time_zone"],
        rule: "Must belong to a schedule",
        problem: "the job has none: set schedule, or leave time_zone out",
      },
    ];
  const wrong = scheduleProblem({
    // With a schedule that is not known yet, the zone can be checked.
    schedule: typeof schedule === "string" ? schedule : "@daily",
    ...(typeof timeZone === "string" && { timeZone }),
  });
  if (!wrong) return [];
  const [name, rule] =
    wrong.field === "schedule"
      ? ["schedule", "Must be a schedule with possible times"]
      : ["time_zone", "Must be an IANA time zone"];
  return [{ path: [name], rule, problem: `${name} ${wrong.message}` }];
}

function parentProblems({ name, schedule, after }: Fields): Problem[] {
  const parents = Array.isArray(after) ? after.filter((one) => typeof one === "string") : [];
  if (parents.length > 0 && typeof schedule === "string")
    return [contradiction("after", "schedule", `schedule is '${schedule}'`)];
  const twice = parents.findIndex((parent, index) => parents.indexOf(parent) < index);
  if (twice === -1) return parents.includes(String(name)) ? [ownParent(String(name))] : [];
  return [
    {
      path: ["after"],
      rule: "Must name each job once",
      problem: `'${parents[twice] ?? ""}' is there twice`,
    },
  ];
}

function ownParent(name: string): Problem {
  return {
    path: ["after"],
    rule: "Must name other jobs",
    problem: `'${name}' is this job, which would wait for itself`,
  };
}

function contradiction(name: string, other: string, problem: string): Problem {
  return {
    path: [name],
    rule: `Must not be combined with ${other}`,
    problem: `${problem}; leave out one of the two`,
  };
}
