import type { ServiceSpec } from "../../../../model/service";
import type { Sight } from "../../state/sight";
import { mayHaveHomes } from "../homes";
import { counted } from "./counted";
import { everywhere } from "./everywhere";
import { members } from "./members";
import type { Mode, Standing } from "./mode";
import { resident } from "./resident";

export function modeOf(spec: ServiceSpec): Mode {
  if (spec.volumes) return members;
  if (mayHaveHomes(spec)) return resident;
  return spec.everywhere ? everywhere : counted;
}

export function standingOf(sight: Sight): Standing {
  return modeOf(sight.service.spec).standing(sight);
}
