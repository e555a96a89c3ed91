import { errorMessage } from "../../agent/src/model/error-message";
import { ensureCephImage, ensureNodeJsImage } from "./ceph-image";
import { ensureHadoopImage } from "./hadoop-image";
import { ensureHaproxyImage, ensureOldHaproxyImage } from "./haproxy-image";
import { ensureMmdebstrap } from "./mmdebstrap";
import { ensureNodeImage } from "./node-image";
import { ensureOldPostgresImage } from "./postgres-image";
import { ensureRabbitMQImage } from "./rabbitmq-image";
import { ensureOldResticImage, ensureResticImage } from "./restic-image";
import { ensureSparkImage } from "./spark-image";
import { ensureStormImage } from "./storm-image";
import { ensureValkeyImage } from "./valkey-image";
import { ensureZooKeeperImage } from "./zookeeper-image";

type Say = (line: string) => void;
type Ensure = (say: Say) => Promise<unknown>;

/**
 * The lanes of a stage build side by side. Images that share work are in one lane, so that it is done
 * once: the base system in the second stage, and Java's layer and Maven's downloads in the third.
 * The data systems come last, as their tests do.
 */
const stages: readonly (readonly Ensure[][])[] = [
  [[ensureMmdebstrap]],
  [
    [ensureNodeImage, ensureOldPostgresImage, ensureOldResticImage],
    [ensureHaproxyImage, ensureResticImage, ensureOldHaproxyImage],
  ],
  [
    [ensureZooKeeperImage, ensureHadoopImage, ensureStormImage, ensureSparkImage],
    [ensureCephImage, ensureNodeJsImage, ensureRabbitMQImage, ensureValkeyImage],
  ],
];

/**
 * Builds the images of `npm run test:integration`, so that test files do not each build them. It never
 * rejects: a test that needs a missing image builds it again, and fails with the reason.
 */
export async function ensureIntegrationImages(say: Say): Promise<void> {
  const build = async (lane: readonly Ensure[]): Promise<void> => {
    for (const ensure of lane)
      await ensure(say).catch((error: unknown) => {
        say(`an image was not built: ${errorMessage(error)}`);
      });
  };
  for (const lanes of stages) await Promise.all(lanes.map(build));
}
