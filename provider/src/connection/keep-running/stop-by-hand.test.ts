import { nodePaths } from "../install/node-paths";
import { stopByHand } from "./stop-by-hand";

it("names a way to stop the agent with systemd, and one without", () => {
  const advice = stopByHand({ cluster: "shop", node: "n1" }, nodePaths("/var/lib/covey/shop/n1"));
  expect(advice).toContain(
    "'systemctl disable --now covey-shop-n1.service covey-shop-n1.shutdown.service'",
  );
  expect(advice).toContain("kill the process in /var/lib/covey/shop/n1/supervisor.pid");
});
