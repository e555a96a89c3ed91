import { synthesized } from "../../test/synthesized";
import type { Cluster } from "../index";

type Add = (cluster: Cluster) => { clientEnv(): Record<string, string> };

it.each<[string, Add, string, string]>([
  ["PostgreSQL", (cluster) => cluster.addPostgres("it"), "PGHOST", "it--primary.service.consul"],
  ["RabbitMQ", (cluster) => cluster.addRabbitMQ("it"), "RABBITMQ_HOST", "it.service.consul"],
  ["Valkey", (cluster) => cluster.addValkey("it"), "REDIS_HOST", "it--primary.service.consul"],
  [
    "ZooKeeper",
    (cluster) => cluster.addZooKeeper("it", { members: 2 }),
    "ZOOKEEPER_CONNECT",
    "it--0.service.consul:2181,it--1.service.consul:2181",
  ],
])("a client of %s is deployed after its members", (_system, add, variable, address) => {
  const find = synthesized((cluster) => {
    cluster.addService("shop", { image: "shop:7", env: add(cluster).clientEnv() });
  });
  const value = find("service", "shop").env[variable];
  const reference = /\$\{covey_service\.prod_(service-)?it_\w+\.name\}/g;
  expect(value).toMatch(reference);
  expect(value?.replaceAll(reference, "it")).toBe(address);
});
