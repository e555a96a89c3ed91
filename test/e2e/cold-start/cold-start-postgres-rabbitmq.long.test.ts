/** PostgreSQL and RabbitMQ serve on any two of three hosts after all were off, and get all copies back. */
import { PostgresDriver } from "./drivers/postgres";
import { RabbitMQDriver } from "./drivers/rabbitmq";
import { coldStartOf, stepWithinMs } from "./story";

const { steps, end } = coldStartOf((site) => [new PostgresDriver(site), new RabbitMQDriver(site)]);

jest.setTimeout(stepWithinMs);
afterAll(end);

it.each(steps)("%s", (_, expectStep) => expectStep());
