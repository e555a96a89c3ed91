import { ensureSystemImage } from "../../../scripts/images/system-image";

const ofDebian = (name: string, debianPackages: string[]) => (say: (line: string) => void) =>
  ensureSystemImage(
    { name, describedIn: [__filename], users: [], debianPackages, instructions: [] },
    say,
  );

export const ensureFlaskImage = ofDebian("covey-flask:1", ["gunicorn", "python3-flask"]);
export const ensureMonitorImage = ofDebian("covey-monitor:1", ["prometheus", "rsyslog"]);
