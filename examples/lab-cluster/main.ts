import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, Host } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import type { Construct } from "constructs";

/** The file that `npm run lab -- up` writes: the hosts, their SSH key, and their registry. */
interface Lab {
  /** The first three numbers of the lab's addresses. */
  readonly network: string;
  readonly keyFile: string;
  readonly registry: string;
  readonly hosts: readonly { readonly address: string; readonly hostKey: string }[];
}

const file = process.env["LAB_STATE"] ?? join(__dirname, "../../.covey/lab/lab.json");
const lab = JSON.parse(readFileSync(file, "utf8")) as Lab;

/** The lab's hosts as a cluster over SSH: the first three vote, and a web service runs on all. */
class LabCluster extends TerraformStack {
  constructor(scope: Construct, id: string) {
    super(scope, id);
    const without = process.env["LAB_WITHOUT"] as "firewall" | "encryption" | "network" | undefined;
    const isolation = process.env["LAB_ISOLATION"] as "off" | "report" | "enforce" | undefined;
    const cluster = new Cluster(this, "lab", {
      voters: 3,
      // This machine asks DNS and the instances directly, which no stranger can.
      firewall: { allow: [`${lab.network}.254`] },
      ...(isolation && { network: { isolation } }),
      ...(without && { [without]: false }),
    });
    const hosts = lab.hosts.map(({ address, hostKey }) =>
      Host.ssh(`root@${address}`, { privateKeyFile: lab.keyFile, hostKey }),
    );
    // The hosts share one machine, so that each must not offer all of it.
    cluster.addNodes("node", hosts, { resources: { cpus: 2, memory: "1GiB" } });
    const web = cluster.addService("web", {
      image: `${lab.registry}/covey-demo-web:1`,
      instances: Number(process.env["WEB_INSTANCES"] ?? 6),
      port: 80,
      command: [
        "sh",
        "-c",
        'echo "hello from $COVEY_TASK_ID" | tee /www/index.html && exec httpd -f -p 80 -h /www',
      ],
    });
    // `lab -- push covey-haproxy:2` gives its image to the lab's registry.
    if (process.env["WEB_FRONT"] !== undefined)
      cluster.addLoadBalancer("front", {
        image: `${lab.registry}/covey-haproxy:2`,
        instances: 2,
        listeners: [{ port: 80, service: web }],
      });
  }
}

const app = new App();
new LabCluster(app, "lab-cluster");
app.synth();
