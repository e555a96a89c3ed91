/** Refuses a Garage as the place of its own cluster's backups, or of Terraform's state. */
import { TerraformBackend } from "../../engine";
import { DataVolume, isLate } from "../../kit";
import { type BucketServer, type GarageBucket, s3Host } from "./bucket";

export function misusesOf(server: BucketServer, buckets: readonly GarageBucket[]): string[] {
  const { cluster, members, props } = server;
  const endpoints = props.isolated ? [] : buckets.map(({ endpoint }) => endpoint);
  const { node } = members.service;
  const isHere = (address: string): boolean => leadsTo(server, endpoints, address);
  const volumes = (node.scope?.node.children ?? []).filter((one) => one instanceof DataVolume);
  const ofVolumes = volumes
    .filter(({ resource }) => isHere(repositoryOf(resource.backupInput)))
    .map(({ name }) => `the backup of volume '${name}'`);
  const backups =
    cluster.backup && isHere(cluster.backup.repository) ? ["the cluster's backup"] : ofVolumes;
  const states = node.root.node
    .findAll()
    .filter((one) => TerraformBackend.isBackend(one))
    .filter((one) => isHere(JSON.stringify(one.toTerraform())));
  return [
    ...backups.map(
      (backup) =>
        `${backup} is in a bucket of ${members.title}, which is lost with the servers whose data it shall bring back; choose a repository outside the cluster`,
    ),
    ...states.map(
      () =>
        `Terraform's state is in a bucket of ${members.title}, which cannot lock it, and which no deploy could mend without that state; choose a backend outside the cluster`,
    ),
  ];
}

function leadsTo(
  { cluster, members, s3Port }: BucketServer,
  endpoints: readonly string[],
  address: string,
): boolean {
  const { name } = members.service;
  const inDns = isLate(name) ? [] : [`${name}(--[a-z0-9-]+)?\\.service\\.([\\w-]+\\.)?consul`];
  const onNodes = cluster.nodes.map((node) => RegExp.escape(`${node.address}:${s3Port}`));
  const hosts = [...inDns, ...onNodes, RegExp.escape(s3Host)];
  return (
    endpoints.some((one) => address.includes(one)) ||
    new RegExp(`(?<![\\w-])(${hosts.join("|")})(?![\\w.-])`, "i").test(address)
  );
}

function repositoryOf(backup: object | undefined): string {
  return backup && "repository" in backup ? String(backup.repository) : "";
}
