/** The cost of a death for the way from visitors to a load balancer. */
import { formatDuration } from "../../contract/text/durations";
import type { Effect } from "../../contract/what-if";
import { fadeMsOf, isWithin } from "../../model/dns";
import type { ServiceSpec } from "../../model/service";
import { type Death, nodeWords, theMaster, type Verdict } from "./death";
import type { Fate } from "./replacing";
import type { Site } from "./survey";

export function effectsOnDomains(death: Death, fates: readonly Fate[]): Effect[] {
  const doors = new Map<readonly ServiceSpec[], Doors>();
  return death.survey.sites.flatMap((site) => {
    const found = doors.getOrInsertComputed(site.balancers, (all) => doorsOf(all, death, fates));
    const verdict = verdictOf(site, found, death);
    return verdict ? { ...site.thing, ...verdict } : [];
  });
}

/** The nodes with an instance of a domain's load balancers. */
interface Doors {
  readonly lost: readonly string[];
  readonly staying: ReadonlySet<string>;
  readonly hasNew: boolean;
}

function doorsOf(
  balancers: readonly ServiceSpec[],
  { survey, dead }: Death,
  fates: readonly Fate[],
): Doors {
  const nodes = balancers
    .flatMap(({ name }) => survey.instances.get(name) ?? [])
    .map(({ node }) => node);
  return {
    lost: nodes.filter((node) => dead.has(node)),
    staying: new Set(nodes.filter((node) => !dead.has(node))),
    hasNew: fates.some(({ spec, moved }) => moved.length > 0 && balancers.includes(spec)),
  };
}

function verdictOf(site: Site, doors: Doors, death: Death): Verdict | undefined {
  const { claim, balancers } = site;
  const { lost, staying, hasNew } = doors;
  const isServed = staying.size > 0 || hasNew;
  if (lost.length === 0)
    return isServed
      ? undefined
      : { outcome: "unknown", reason: "no load balancer serves it at present" };
  const { dns } = balancers.find((one) => one.dns && isWithin(claim.domain, one.dns.zone)) ?? {};
  if (dns && death.hasMaster && isServed) {
    const reason = `some visitors try ${nodeWords(lost)} for up to ${formatDuration(fadeMsOf(dns))} after it has left DNS`;
    return { outcome: "pauses", reason };
  }
  if (staying.size === 0) return ofOnlyDoor(site, lost);
  const verdict = ofRecords(site, doors, death);
  if (!verdict || !dns) return verdict;
  return { ...verdict, mend: undefined, breaksPromise: undefined, cause: theMaster };
}

function ofOnlyDoor({ balancers }: Site, lost: readonly string[]): Verdict {
  return {
    outcome: "down",
    reason: `its visitors know only the load balancer on ${nodeWords(lost)}`,
    mend: `set 'everywhere: true' on load balancer '${balancers[0]?.name ?? ""}', and put the addresses of all its nodes into DNS`,
    breaksPromise: true,
  };
}

/** Other load balancers run on, and nobody changes the records. */
function ofRecords({ claim, balancers }: Site, doors: Doors, death: Death): Verdict | undefined {
  const mend = `set 'dns' on load balancer '${balancers[0]?.name ?? ""}'`;
  const addresses = death.survey.snapshot.addresses.get(claim.domain) ?? [];
  if (addresses.length === 0 || addresses.some(({ node }) => node === undefined)) {
    const reason =
      "other load balancers run on, but DNS does not show which nodes get its visitors";
    return { outcome: "unknown", reason };
  }
  const dead = addresses.filter(({ node = "" }) => death.dead.has(node));
  if (dead.length === 0) return undefined;
  const stays = `${dead.map(({ address }) => address).join(", ")} stays in DNS`;
  if (addresses.some(({ node = "" }) => doors.staying.has(node)))
    return { outcome: "pauses", reason: `${stays}, so visitors wait and then try another`, mend };
  return { outcome: "down", reason: `${stays}, and no other does`, mend, breaksPromise: true };
}
