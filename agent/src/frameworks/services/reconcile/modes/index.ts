import type { ServiceSpec } from "../../../../model/service";
import type { Sight } from "../../state/sight";
import { counted } from "./counted";
import { everywhere } from "./everywhere";
import { members } from "./members";
import type { Mode, Standing } from "./mode";

export function modeOf(spec: ServiceSpec): Mode {
  if (spec.volumes) return members;
  return spec.everywhere ? everywhere : counted;
}

export function standingOf(sight: Sight): Standing {
  return modeOf(sight.service.spec).standing(sight);
}
