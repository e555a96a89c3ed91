/**
 * `npm run images` builds the images that Covey itself needs, and loads them into this machine's
 * engine.
 */
import { errorMessage } from "../../agent/src/model/error-message";
import { ensureCephImage, ensureNodeJsImage } from "./ceph-image";
import { ensureNginxImage, ensurePlainPostgresImage } from "./compose-images";
import { ensureExampleShopImage } from "./example-shop-image";
import { ensureGarageImage } from "./garage-image";
import { ensureHadoopImage } from "./hadoop-image";
import { ensureHaproxyImage } from "./haproxy-image";
import { ensureMariaDbImage } from "./mariadb-image";
import { ensureNatsImage } from "./nats-image";
import { ensureNodeImage } from "./node-image";
import { ensureRabbitMQImage } from "./rabbitmq-image";
import { ensureRedisImage } from "./redis-image";
import { ensureOldResticImage, ensureResticImage } from "./restic-image";
import { ensureSparkImage } from "./spark-image";
import { ensureStormImage } from "./storm-image";
import { ensureValkeyImage } from "./valkey-image";
import { ensureZooKeeperImage } from "./zookeeper-image";
import { ensurePostgresImage } from "./postgres-image";

const say = (line: string): void => void process.stdout.write(`images: ${line}\n`);

async function main(): Promise<void> {
  for (const ensure of [
    ensureNodeImage,
    ensureHaproxyImage,
    ensureResticImage,
    ensureOldResticImage,
    ensurePostgresImage,
    ensureMariaDbImage,
    ensureRabbitMQImage,
    ensureValkeyImage,
    ensureSparkImage,
    ensureZooKeeperImage,
    ensureHadoopImage,
    ensureStormImage,
    ensureCephImage,
    ensureGarageImage,
    ensureNodeJsImage,
    ensureExampleShopImage,
    ensureNatsImage,
    ensureRedisImage,
    ensurePlainPostgresImage,
    ensureNginxImage,
  ])
    say(`${await ensure(say)} is there`);
}

main().catch((error: unknown) => {
  process.stderr.write(`images: ${errorMessage(error)}\n`);
  process.exitCode = 1;
});
