import { containerPatterns } from "@covey/agent/contract";
import { attributes, custom, stringMatches, types } from "../../../plugin";
import { whole } from "../../validators";

const { map, number, single, string } = attributes;
const { logDriver, logOption } = containerPatterns;

/** An error about a sensitive value shows only the rule, so the rule says all. */
const eachName = (rule: string, isValid: (name: string) => boolean) =>
  custom<Readonly<Record<string, unknown>>>(rule, (options) =>
    Object.keys(options).every(isValid) ? undefined : `must be ${rule}`,
  );

const optionNames = [
  eachName(`a map in which each key is ${logOption.rule}`, (name) => logOption.regex.test(name)),
  eachName(
    "without cache-disabled, because covey logs reads that cache",
    (name) => name !== "cache-disabled",
  ),
];

export const logsAttribute = single(
  {
    budget_mib: number({
      optional: true,
      validators: whole(16, 1_000_000_000),
      description: "Disk space for the kept logs of all tasks of the node, in MiB.",
    }),
    driver: single(
      {
        name: string({
          required: true,
          validators: [stringMatches(logDriver.regex, logDriver.rule)],
          description: "The driver's name in Docker.",
        }),
        options: map(types.string, {
          optional: true,
          sensitive: true,
          validators: optionNames,
          description:
            "What the driver needs, such as `syslog-address`. By default, `tag` is the task's id and `mode` is `non-blocking`.",
        }),
      },
      {
        optional: true,
        description:
          "Docker's log driver for each new task that names none. While the driver does not start, tasks start without it.",
      },
    ),
  },
  { optional: true, description: "How much output the node keeps, and where else it sends it." },
);
