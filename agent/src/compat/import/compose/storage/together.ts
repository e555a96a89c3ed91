/** Compose has one machine. Finds the services that work only if they stay on one node. */
import { grouped } from "../../grouped";
import type { Member } from "../member";
import { pathsDownTo } from "./sharing";
import type { Use } from "./volumes";

/** Returns the reason for each of them. */
export function whyTogether(members: readonly Member[], uses: readonly Use[]): Map<Member, string> {
  const onHost = members.filter(({ service }) => service.networkMode === "host");
  const groups: [readonly Member[], string][] = [
    [onHost, "clients need the address of its node"],
    [withFilesOnNode(uses), "its files are on the node"],
    [withTiedVolumes(uses), "the shared volumes must be on one node"],
    [
      hasLocalProxy(members, uses) ? members : [],
      "the proxy finds only containers of its own node",
    ],
  ];
  const reasons = new Map(groups.flatMap(([all, why]) => all.map((one) => [one, why] as const)));
  // A volume is on the node of its first task, so its other users must not take it elsewhere.
  const bySource = grouped(uses, ({ kind, source }) => (kind === "volume" ? [source] : []));
  const byMember = grouped(uses, ({ member }) => [member]);
  for (const member of reasons.keys())
    for (const { source } of byMember.get(member) ?? [])
      for (const { member: other } of bySource.get(source)?.splice(0) ?? [])
        reasons.set(other, reasons.get(other) ?? "the shared volumes must be on one node");
  return reasons;
}

/** The members that mount two volumes which different services may create, on different nodes. */
function withTiedVolumes(uses: readonly Use[]): Member[] {
  const bySource = grouped(uses, ({ kind, source }) => (kind === "volume" ? [source] : []));
  const circles = [...bySource.values()].map((all) => [...new Set(all.map((one) => one.member))]);
  const distinct = new Map(circles.map((all) => [all.map(({ label }) => label).join(), all]));
  const byMember = grouped(distinct.values(), (all) => (all.length > 1 ? all : []));
  return [...byMember].filter(([, all]) => all.length > 1).map(([member]) => member);
}

/** The members that write files at a path of the node, or mount such files. */
function withFilesOnNode(uses: readonly Use[]): Member[] {
  const all = uses.filter(
    ({ kind, origin, source }) =>
      kind === "node" &&
      (origin === "host" || /^(?:\/var)?\/(?:tmp|log|run)(?!\/docker)/.test(source)),
  );
  const written = new Set(all.filter(({ mount }) => !mount.readOnly).map(({ source }) => source));
  const above = new Set([...written].flatMap(pathsDownTo));
  return all
    .filter(
      ({ source }) => above.has(source) || pathsDownTo(source).some((one) => written.has(one)),
    )
    .map(({ member }) => member);
}

/** A proxy such as Traefik finds containers by their labels, and calls them at their addresses. */
function hasLocalProxy(members: readonly Member[], uses: readonly Use[]): boolean {
  const isLabelled = ({ service: { labels, environment } }: Member): boolean =>
    environment.has("VIRTUAL_HOST") ||
    [...labels.keys()].some((key) => /^(?:traefik|caddy)/.test(key));
  return uses.some(({ source }) => source.endsWith("/docker.sock")) && members.some(isLabelled);
}
