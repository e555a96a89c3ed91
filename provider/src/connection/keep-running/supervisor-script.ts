import { withVariables } from "../shell/quoting";
import { frugalFlags, frugalSettings } from "./frugal";
import scripts from "./generated.json";

/** The `supervise.sh` of a node's directory. An apply that changes its text restarts the agent. */
export const supervisorScript = withVariables(scripts.supervise, {
  FRUGAL_SETTINGS: frugalSettings,
  FRUGAL_FLAGS: frugalFlags.join(" "),
});
