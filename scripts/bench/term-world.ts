import { frameworksWith } from "../../agent/src/frameworks/built-in";
import { absentAdapters } from "../../agent/test/fakes/framework-adapters";
import { Term } from "../../agent/src/master/term/term";
import { systemRandom } from "../../agent/src/adapters/system/random";
import type { DesiredChange, DesiredState } from "../../agent/src/model/desired-state";
import { applyChange } from "../../agent/src/model/desired-state";
import type { AdmittedNode, NodeInfo } from "../../agent/src/model/node/node-info";
import type { Member } from "../../agent/src/model/mesh/member";
import type { Catalog } from "../../agent/src/ports/catalog";
import type { Clock } from "../../agent/src/ports/clock";
import type { Notifier } from "../../agent/src/ports/notifier";
import type { Random } from "../../agent/src/ports/random";
import type { Store } from "../../agent/src/ports/store";
import { silentLog } from "../../agent/test/fakes/silent-log";
import { member } from "../../agent/test/samples/specs";

/** Answers at once, and never refuses. */
class ObligingStore implements Store {
  constructor(private state: DesiredState) {}

  claim(term: number): ReturnType<Store["claim"]> {
    this.state = { ...this.state, term };
    return Promise.resolve({ kind: "claimed", state: this.state });
  }

  commit(_term: number, changes: readonly DesiredChange[]): ReturnType<Store["commit"]> {
    this.state = changes.reduce(applyChange, this.state);
    return Promise.resolve({ kind: "committed" });
  }

  readRecords(): ReturnType<Store["readRecords"]> {
    return Promise.resolve({ kind: "read", records: new Map() });
  }

  writeRecords(): ReturnType<Store["writeRecords"]> {
    return Promise.resolve({ kind: "committed" });
  }

  watch(): void {
    // Only the term writes here.
  }
}

const nothing = (): Promise<void> => Promise.resolve();
const silentCatalog: Catalog = {
  register: nothing,
  setHealth: nothing,
  deregister: nothing,
  listOwn: () => Promise.resolve([]),
  listEntered: () => Promise.resolve([]),
  removeNode: () => Promise.resolve(0),
  listNodes: () => Promise.resolve([]),
  listFixed: () => Promise.resolve(new Map()),
  setFixed: () => Promise.resolve(),
  grantKeys: () => Promise.reject(new Error("the bench has no Consul")),
  revokeKeys: () => Promise.resolve(),
  ping: () => Promise.resolve(undefined),
};

interface Surroundings {
  readonly items?: DesiredState["items"];
  readonly random?: Random;
  readonly read?: Notifier["read"];
}

/**
 * A term of a real master that knows and has admitted these nodes. Its random numbers are real by default;
 * store and catalog answer at once.
 */
export function newTerm(
  nodes: readonly NodeInfo[],
  services: DesiredState["services"],
  clock: Clock,
  { items = {}, random = systemRandom, read = () => Promise.resolve("") }: Surroundings = {},
): Term {
  const admitted = nodes.map(({ name, address, voter }): AdmittedNode => ({
    name,
    address,
    voter,
    draining: false,
  }));
  const byName = Object.fromEntries(admitted.map((node) => [node.name, node]));
  const stored: DesiredState = { term: 1, nodes: byName, services, items };
  const members: Member[] = nodes.map(({ name }) => member(name));
  return new Term(
    stored.term + 1,
    {
      clock,
      random,
      log: silentLog,
      store: new ObligingStore(stored),
      catalog: silentCatalog,
      notifier: { post: nothing, read },
      frameworks: frameworksWith({ ...absentAdapters, catalog: silentCatalog }),
      region: () => undefined,
      lastDesired: () => stored,
      members: () => members,
      offices: () => ({
        master: nodes[0]?.name ?? "",
        voters: nodes.slice(0, 3).map(({ name }) => name),
      }),
      forget: nothing,
      mayAct: () => true,
    },
    (_, reason) => {
      throw new Error(`the term is over: ${reason}`);
    },
  );
}
