/** A site behind a load balancer, with a domain in each state. */
import type { DomainView } from "../../../src/contract/index";
import { domainsFramework } from "../../../src/frameworks/domains/domains";
import { emptyScene } from "./plain-scenes";
import { deploy, untilAllRun, type Scene } from "./scene";

const dayMs = 86_400_000;
const ports = [{ name: "http", containerPort: 8080 }];
const services = [
  { name: "web", domains: ["shop.example.org"], redirectFrom: ["www.shop.example.org"] },
  { name: "api", domains: ["api.example.org"], path: "/v2" },
  { name: "blog", domains: ["blog.example.org"] },
  { name: "pr-7-web", scope: "pr-7", domains: ["a-branch-with-a-long-name.preview.example.org"] },
  { name: "mailer" },
  { name: "front", servesDomains: { https: false } },
];

const at = (index: number, isLiving = true) => ({
  address: `192.0.2.${index}`,
  node: `n${index}`,
  isLiving,
});

/** The simulation has no HAProxy, public DNS or authority to tell these. By the domain's first label. */
function factsAt(nowMs: number): Readonly<Record<string, Partial<DomainView>>> {
  return {
    api: { addresses: [at(1), at(2), at(3, false)], notAfterMs: nowMs - dayMs },
    blog: { isInMaintenance: true, addresses: [{ address: "203.0.113.7", isLiving: false }] },
    "a-branch-with-a-long-name": {
      isServed: false,
      addresses: [],
      notAfterMs: undefined,
      problem: "the domain has no address: point it at the nodes of the load balancer",
    },
  };
}

export function siteScene(): Scene {
  const scene = emptyScene();
  const { world } = scene;
  const play = async (nowMs: number): Promise<void> => {
    await scene.play(nowMs);
    for (const one of services)
      await deploy(world, "ci", { image: `site/${one.name}:1.0`, ports, ...one });
    await untilAllRun(world);
    const commands = world.masterControl().commandsOf(domainsFramework);
    const [listed, facts] = [commands.domains.bind(commands), factsAt(nowMs)];
    const well = { isServed: true, addresses: [at(1), at(2)], notAfterMs: nowMs + 60 * dayMs };
    commands.domains = () =>
      listed()
        .map((one) => ({ ...one, ...well, ...facts[one.domain.split(".")[0] ?? ""] }))
        .map((one) => ({ ...one, url: `https://${one.domain}${one.path ?? "/"}` }));
  };
  return { ...scene, play };
}
