import { Cloud, Cluster } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { https, images, key, login, repository } from "./lab";

const app = new App();
const stack = new TerraformStack(app, "blog");
const cluster = new Cluster(stack, "blog", { voters: 3, backup: repository });
const fence = { ...key, after: "30s" } as const;
const cloud = Cloud.aws({ region: "eu-central-1", type: "t3.medium", ...login, fence });
cluster.addServers("node", cloud, { numbers: [1, 2, 3] });
cluster.addLoadBalancer("front", { https, image: images.haproxy });
const db = cluster.addMariaDb("db", { size: "1GiB", image: images.mariadb }).addDatabase("blog");
const uploads = cluster.addVolume("uploads", { size: "256MiB" });
cluster.addService("blog", {
  image: images.wordpress,
  port: 80,
  domains: ["blog.example.test"],
  uses: db.variables("WORDPRESS_DB"),
  volumes: [uploads.at("/var/lib/wordpress/wp-content/uploads")],
});
app.synth();
