/** Checks of services that set up named data within another service, as a database is within PostgreSQL. */
import { allKnown } from "../known";
import { type Finding, refusal } from "../plan/finding";
import type { PlanRecord } from "../plan/record";
import type { ServiceModel } from "../service/schema";
import type { Planned } from "./planned";
import { capitalized } from "./whole-plan";

/** Refuses a new name in the place of an old one, because its clients would find no data. */
export function ofContents(latest: Planned, record: PlanRecord): Finding[] {
  const { declared, destroyed } = record.home(latest);
  if (!contentOf(latest)) return [];
  return declared.flatMap((next) => {
    const made = contentOf(next);
    if (!made || made.start_empty) return [];
    const { kind, name, within } = made;
    const old = (next.prior ? [next.prior] : destroyed)
      .map(contentOf)
      .find((one) => one?.kind === kind && one.within === within && one.name !== name);
    if (!old) return [];
    return refusal(
      `${capitalized(kind)} '${name}' of '${within}' would not have the data of '${old.name}'`,
      `This plan removes ${kind} '${old.name}' and adds '${name}', and the data stays under the old name. Nothing was changed. To keep using it, keep the name '${old.name}'. Otherwise give '${name}' startEmpty: true.`,
    );
  });
}

function contentOf({ model }: Planned): NonNullable<ServiceModel["content"]> | undefined {
  const content = model["content"] as ServiceModel["content"] | undefined;
  return content && allKnown(content) ? content : undefined;
}
