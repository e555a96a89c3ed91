/** Each system declares the ports that its programs choose, so the agent need not guess them. */
import { chosenPortsOf } from "../../../agent/src/model/node/chosen-ports";
import { type Resource, synthesized } from "../../test/synthesized";

/** The declaration, as the agent reads it. */
const chosenBy = ({ env: { COVEY_CHOSEN_PORTS = "" } = {} }: Partial<Resource>): string =>
  chosenPortsOf({ env: { COVEY_CHOSEN_PORTS } }).join();

const [ofCeph, ofBrokers] = ["6800-7568", "6000-6500,35672-35682"];

const find = synthesized(
  (cluster) => {
    cluster.addCeph("ceph");
    cluster.addRabbitMQ("bus");
    cluster.addRabbitMQ("things", { plugins: ["rabbitmq_shovel", "rabbitmq_web_mqtt"] });
    cluster.addSpark("spark");
    cluster.addYarn("yarn", { storage: cluster.addHdfs("data") });
  },
  { trustedNetwork: true },
);

it.each([
  ["ceph-osd", ofCeph],
  ["ceph-mgr", ofCeph],
  ["ceph-mds", ofCeph],
  ["ceph-coordinator", ""],
  ["bus", ofBrokers],
  ["things", `${ofBrokers},1883-1883,15675-15675`],
  ["spark", ""],
  ["spark-worker", "ephemeral"],
  ["yarn", ""],
  ["yarn-nodemanager", "ephemeral"],
  ["data-datanode", ""],
])("closes for the service %s the ports '%s'", (name, ports) => {
  expect(chosenBy(find("service", name))).toBe(ports);
});

it("follows the range in Ceph's settings", () => {
  const settings = { ms_bind_port_max: "6900" };
  const narrow = synthesized((cluster) => void cluster.addCeph("ceph", { settings }));
  expect(chosenBy(narrow("service", "ceph-osd"))).toBe("6800-6900");
});
