/** The names that Docker's DNS gives the services of a project. */
import { grouped } from "../../grouped";
import type { Member } from "../member";

export interface Entry {
  readonly name: string;
  readonly target: Member;
}

export class Directory {
  private readonly byService: ReadonlyMap<string, Member>;
  /** By `NETWORK NAME`, with the name in lower case. */
  private readonly byName: ReadonlyMap<string, readonly { readonly target: Member }[]>;

  constructor(project: string, members: readonly Member[]) {
    this.byService = new Map(members.map((one) => [one.service.name, one]));
    const places = members.flatMap((target) =>
      [...target.service.networks.keys()].map((network) => ({ network, target })),
    );
    this.byName = grouped(places, ({ network, target }) => {
      const { name } = target.service;
      const rare = [
        ...[`tasks.${name}`, `${name}.${project}_${network}`],
        ...[`${project}-${name}-1`, `${project}_${name}_1`],
      ];
      return [...namesIn(network, target), ...rare].map((one) => `${network} ${one.toLowerCase()}`);
    });
  }

  networksOf({ service }: Member): string[] {
    const owner = this.byService.get(/^service:(.*)/.exec(service.networkMode ?? "")?.[1] ?? "");
    return [...(owner?.service ?? service).networks.keys()];
  }

  /** The names that the files show the client to use, its own included. */
  usedBy(client: Member): Entry[] {
    const { dependsOn, links } = client.service;
    const names = [...new Set([...dependsOn.keys(), ...client.mentions.keys()])];
    const found = this.networksOf(client).flatMap((network) =>
      names.flatMap((name) =>
        // Two targets are enough to tell that a name is ambiguous.
        (this.byName.get(`${network} ${name.toLowerCase()}`) ?? [])
          .slice(0, 2)
          .map(({ target }) => ({ name, target })),
      ),
    );
    const linked = links.flatMap(({ service, alias: name }) => {
      const target = this.byService.get(service);
      return target ? { name, target } : [];
    });
    return [...linked, ...found];
  }
}

/** The names that the file gives a service in one network. */
export function namesIn(network: string, { service }: Member): string[] {
  const { name, containerName, hostname, networks } = service;
  const all = [name, containerName, hostname?.text, ...(networks.get(network) ?? [])];
  return [...new Set(all.flatMap((one) => one || []))];
}
