import { list, type StoredOf, text } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { fenceFields } from "../../model/fence";
import { Semaphore } from "../../model/semaphore";
import type { FrameworkHost } from "../../ports/framework";
import { StoredCollection } from "../kit/stored-items";

const storedFields = {
  ...fenceFields,
  digest: text({}),
  /** The ids of the servers that a master has begun to power off. */
  struck: list({ default: [], max: Infinity, of: text({}) }),
} as const;

export type Fence = StoredOf<typeof storedFields>;

const read = (value: unknown): Fence => readStored(storedFields, value);
const name = "settings";

export class StoredFence {
  private readonly items = new StoredCollection("fence", read);
  private readonly turn = new Semaphore(1);

  constructor(private readonly host: FrameworkHost) {
    this.items.reportUnread(host, "no silent server is powered off");
  }

  get(): Fence | undefined {
    return this.items.in(this.host.desired()).items.get(name);
  }

  /** `change` gets the value that the store holds at that moment. */
  change(change: (before: Fence | undefined) => Fence | undefined): Promise<void> {
    const { host, items } = this;
    return this.turn.run(async () => {
      await host.settled();
      const next = change(this.get());
      await host.commit([next ? items.put(name, next) : items.remove(name)]);
    });
  }
}
