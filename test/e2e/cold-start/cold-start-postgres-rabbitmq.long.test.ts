/** PostgreSQL and RabbitMQ serve on any two of three hosts after all were off, and get all copies back. */
import { PostgresDriver } from "./drivers/postgres";
import { RabbitMQDriver } from "./drivers/rabbitmq";
import { testColdStart } from "./story";

testColdStart((site) => [new PostgresDriver(site), new RabbitMQDriver(site)]);
