/**
 * Fields that Covey's job has in another form than they were posted in. Labels keep the posted form,
 * because tools that compare it would otherwise post the job again and again.
 */
import * as z from "zod";
import type { JobView } from "../../contract/index";
import { taskLimits } from "../../model/task/limits";

const words = z.array(z.string());
const shapes = {
  schedule: z.string(),
  scheduleTimeZone: z.string(),
  parents: words,
  /** The command and its arguments. */
  call: words,
};

type Posted = { readonly [K in keyof typeof shapes]: z.output<(typeof shapes)[K]> };

const prefix = "chronos.posted.";
const schema = z.object(shapes).partial();

/** Labels for the fields in which `posted` differs from `shown`, as far as a label holds them. */
export function postedLabels(posted: Posted, shown: Posted): Record<string, string> {
  const labels = schema.keyof().options.flatMap((field): [string, string][] => {
    const text = JSON.stringify(posted[field]);
    const fits = Buffer.byteLength(text) <= taskLimits.labelBytes;
    return fits && text !== JSON.stringify(shown[field]) ? [[prefix + field, text]] : [];
  });
  return Object.fromEntries(labels);
}

export function postedFields({
  containerLabels: labels = {},
}: Pick<JobView["spec"], "containerLabels">): z.output<typeof schema> {
  const own = Object.entries(labels).filter(([label]) => label.startsWith(prefix));
  try {
    const fields = own.map(([label, text]): [string, unknown] => [
      label.slice(prefix.length),
      JSON.parse(text),
    ]);
    return schema.parse(Object.fromEntries(fields));
  } catch {
    // Anybody may set a label.
    return {};
  }
}
