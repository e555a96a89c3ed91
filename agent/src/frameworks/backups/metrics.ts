import { ControlError } from "../../ports/control";
import type { FrameworkMetrics } from "../../ports/framework";
import type { BackupsCommands } from "./commands";

const name = "covey_cluster_backup_timestamp_seconds";
const help =
  "When the cluster's last backup was read back, on the voters or in the repository; 0 before the first.";

export const backupMetrics: FrameworkMetrics<BackupsCommands> = {
  definitions: [{ name, help, kind: "gauge", labels: ["place"] }],
  samples(commands) {
    const sample = (place: string, atMs = 0) => ({
      name,
      labels: { place },
      value: Math.round(atMs / 1000),
    });
    try {
      const { savedMs, repository } = commands.backup();
      return [
        sample("voters", savedMs),
        ...(repository ? [sample("repository", repository.savedMs)] : []),
      ];
    } catch (error) {
      // A new master is still reading the store.
      if (error instanceof ControlError) return [];
      throw error;
    }
  },
};
