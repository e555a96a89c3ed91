import type { DesiredChange } from "../../model/desired-state";
import type { Member } from "../../model/mesh/member";
import type { Deed } from "../../ports/control/watch";

/** Finds the changes of nodes that people care about: one joins, is lost, has left, or is back. */
export class MemberNews {
  /** The nodes in the store. */
  admitted = new Set<string>();
  private readonly away: Set<string>;

  constructor(members: readonly Member[]) {
    this.away = new Set(members.filter(isAway).map(({ record }) => record.name));
  }

  /** The nodes that these stored changes admit for the first time. */
  ofAdmissions(changes: readonly DesiredChange[]): Deed[] {
    const news: Deed[] = [];
    for (const change of changes) {
      if (change.kind === "delete-node") this.admitted.delete(change.name);
      if (change.kind !== "put-node" || this.admitted.has(change.node.name)) continue;
      const { name } = change.node;
      this.admitted.add(name);
      news.push({ kind: "node", name, text: `node '${name}' has joined` });
    }
    return news;
  }

  /** undefined: the change is no news. */
  of(member: Member): Deed | undefined {
    const { name } = member.record;
    if (member.status === "alive" && this.away.delete(name))
      return { kind: "node", name, text: `node '${name}' is back` };
    if (!isAway(member) || this.away.has(name)) return undefined;
    this.away.add(name);
    const what = member.status === "left" ? "has left" : "is lost";
    return { kind: "node", name, text: `node '${name}' ${what}` };
  }
}

function isAway({ status }: Member): boolean {
  return status === "dead" || status === "left";
}
