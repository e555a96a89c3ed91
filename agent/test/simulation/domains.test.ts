/** Apps come, go and change behind one load balancer, while masters and agents change too. */
import { DomainsBench } from "../benches/domains-bench";
import { SeededRandom } from "../fakes/seeded-random";
import { someOf } from "../share";

const apps = ["a", "b", "c", "d"];
const steady = "steady.example.org";
const seeds = Array.from({ length: someOf(40) }, (_, seed) => seed + 1);

/** Lists the faults that a client of the load balancers could meet at this moment. */
function faultsOf({ haproxies }: DomainsBench): string[] {
  return [...haproxies.values()].flatMap((haproxy) => {
    if (!haproxy.hasStarted) return [];
    const strays = [...haproxy.hosts.keys()].filter((domain) =>
      haproxy.serversOf(domain)?.some((server) => !domain.startsWith(`${server.split(":")[0]}.`)),
    );
    const isServed = haproxy.serversOf(steady)?.length && haproxy.certificatesOf(steady).length > 0;
    return [
      ...strays.map((domain) => `${domain} leads to another app`),
      ...(isServed ? [] : [`${steady} is not served`]),
    ];
  });
}

it.each(seeds)("no app gets another's requests, and none loses its own (seed %d)", async (seed) => {
  const random = new SeededRandom(seed);
  const pick = <T>(all: readonly T[]): T => all[Math.floor(random.next() * all.length)]!;
  const site = await DomainsBench.make();
  const wanted = new Map<string, { domains: string[]; instances: number }>();
  const deploy = (name: string, domains: string[], instances: number) => {
    wanted.set(name, { domains, instances });
    return site.put(name, { domains, instances, image: random.hex(4) });
  };
  await deploy("steady", [steady], 2);
  await site.addBalancer();
  const faults = new Set<string>();
  const watch = () => faultsOf(site).forEach((fault) => faults.add(fault));
  const add = (name: string) =>
    deploy(name, [`${name}.example.org`, `${name}.${pick(["x", "y"])}.org`], pick([0, 1, 3]));
  const events: (() => unknown)[] = [
    () => add(pick(apps)),
    () => add(pick(apps)),
    (name = pick(apps)) => wanted.delete(name) && site.remove(name),
    () => deploy("steady", [steady], pick([1, 2])),
    () => site.cluster.settled(site.bench.services.renewCertificate("steady")),
    () => site.haproxy.servers.forEach((_, server) => site.haproxy.busy.add(server)),
    () => site.haproxy.busy.clear(),
    () => site.restartAgent(),
    () => site.addBalancer({ image: random.hex(4) }),
    // The load balancer's agent is the first that the new master hears of.
    () =>
      site.changeMaster(async () => {
        await site.bench.pass(100);
        for (const master of ["10.0.0.1", "10.0.0.2"]) site.cluster.agent("n3").attach(master);
        await site.bench.pass(2000);
      }),
  ];
  for (let round = 0; round < 40; round++) {
    site.haproxy.watch = watch;
    await pick(events)();
    await site.bench.pass(pick([100, 2000]));
    watch();
  }
  site.haproxy.busy.clear();
  await site.bench.pass(120_000);
  expect([...faults]).toEqual([]);
  const routes = [...wanted.values()].flatMap(({ domains, instances }) =>
    domains.map((domain) => [domain, instances, 1]),
  );
  const { haproxy } = site;
  const served = [...haproxy.hosts.keys()].map((domain) => [
    domain,
    haproxy.serversOf(domain)?.length,
    haproxy.certificatesOf(domain).length,
  ]);
  expect(served.sort()).toEqual(routes.sort());
  expect(haproxy.stored.size).toBe(routes.length);
  // A service without instances has one server that stands for it.
  expect(haproxy.servers.size).toBe(
    [...wanted.values()].reduce((sum, one) => sum + Math.max(1, one.instances), 0),
  );
});
