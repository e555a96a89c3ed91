/** The mishaps, the edits that they meet, and the corrections that only the shop's team can make. */
import { setTimeout as sleep } from "node:timers/promises";
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import type { Repertoire } from "../seeded-run";
import { firstShop, hosts, type Release, type Shop, type Stage, type Staging } from "./shop";

/** What can happen to the shop, apart from a deploy. */
export interface World {
  kill(host: string): Promise<void>;
  boot(host: string): Promise<void>;
  /** Boots the host with an empty disk. @param keyOf the host whose SSH key it gets; by default a new one */
  rebuild(host: string, keyOf?: string): Promise<void>;
  /** The user logs in to a server that they have just rented, and accepts its key. */
  meet(host: string): Promise<void>;
  /** Resolves to the host as soon as a migration runs. */
  awaitMigration(): Promise<string>;
  fillDisk(host: string): Promise<void>;
  freeDisk(host: string): Promise<void>;
  sql(statement: string): Promise<void>;
  destroyStaging(): Promise<void>;
}

/** The user makes it only after the output has shown the cause. */
export interface Correction {
  readonly name: string;
  readonly cue: RegExp;
  readonly change?: (shop: Shop) => Shop;
  readonly act?: (world: World) => Promise<void>;
}

export interface Interruption {
  readonly by: "Ctrl-C" | "SIGKILL";
  /** It comes `delayMs` after the deploy has begun this part of its work. */
  readonly at: "plan" | "build" | "migration" | "update";
  readonly delayMs: number;
}

/** A program that the user wants to run. */
export interface Wish {
  /** Takes the program that the wish before has left. */
  readonly change: (shop: Shop) => Shop;
  /** @default "production" */
  readonly stage?: Stage;
  readonly interruption?: Interruption;
  /** It happens while the first deploy runs. */
  readonly meanwhile?: (world: World) => Promise<void>;
  readonly corrections?: readonly Correction[];
  readonly isFlawless?: boolean;
}

export interface Mishap {
  /** The seeded choices, for the report. */
  readonly detail: string;
  readonly wishes: readonly Wish[];
  readonly strike?: (world: World) => Promise<void>;
  /** Ends the trouble after the verdict, so that the next mishap meets a whole cluster. */
  readonly pass?: (world: World) => Promise<void>;
  readonly losesInstances?: boolean;
}

interface Moment {
  readonly shop: Shop;
  readonly random: SeededRandom;
  /** The seeded edit. */
  readonly edit: (shop: Shop) => Shop;
  /** The seeded edit together with a release that needs a migration. */
  readonly release: (more?: Partial<Release>) => (shop: Shop) => Shop;
}

type Story = (moment: Moment) => Mishap;

const withRelease = (shop: Shop, more: Partial<Release>): Shop => {
  const { migrationSeconds } = firstShop.release;
  const { code, schema } = shop.release;
  return { ...shop, release: { code, schema, migrationSeconds, ...more } };
};

/** `word` is new in each mishap. */
const edits: Readonly<Record<string, (shop: Shop, word: string) => Shop>> = {
  code: (shop, code) => withRelease(shop, { code }),
  schema: (shop, code) => withRelease(shop, { code, schema: shop.release.schema + 1 }),
  setting: (shop, setting) => ({ ...shop, setting }),
  instances: (shop) => ({ ...shop, instances: shop.instances === 2 ? 3 : 2 }),
  listener: (shop) => ({ ...shop, adminPort: shop.adminPort + 1 }),
  everywhere: (shop) => ({ ...shop, isEverywhere: !shop.isEverywhere }),
};

const correctCode = (cue: RegExp): Correction => ({
  name: "correct the code",
  cue,
  change: (shop) => withRelease(shop, { code: `${shop.release.code}-corrected` }),
});

const withJob = (shop: Shop, job: Partial<Shop["job"]>): Shop => ({
  ...shop,
  job: { ...shop.job, ...job },
});

/** One deploy of a program that has a flaw. */
const flawed = (detail: string, change: Wish["change"], correction: Correction): Mishap => ({
  detail,
  wishes: [{ change, corrections: [correction] }],
});

const interrupted =
  (by: Interruption["by"]): Story =>
  ({ random, release }) => {
    const at = random.pick(["plan", "build", "migration", "update"] as const);
    const delayMs = random.integer(0, 2000);
    return {
      detail: `${delayMs} ms into the ${at}`,
      wishes: [{ change: release({ migrationSeconds: 30 }), interruption: { by, at, delayMs } }],
    };
  };

/** The next deploy meets the migration while it still runs. */
const interruptedBeforeFailure: Story = ({ random, release }) => {
  const by = random.pick(["Ctrl-C", "SIGKILL"] as const);
  const change = release({ flaw: "bad statement", migrationSeconds: 60 });
  const interruption = { by, at: "migration", delayMs: random.integer(0, 2000) } as const;
  return {
    detail: by,
    wishes: [{ change, interruption, corrections: [correctCode(/no_such_function/)] }],
  };
};

const badData: Story = ({ release }) => ({
  ...flawed("a row is wrong", release(), {
    name: "delete the row",
    cue: /division by zero/,
    act: (world) => world.sql("delete from stock"),
  }),
  strike: (world) => world.sql("insert into stock values (0)"),
  pass: (world) => world.sql("delete from stock"),
});

const badJob: Story = ({ release }) =>
  flawed("a variable is wrong", (shop) => withJob(release()(shop), { table: "odrers" }), {
    name: "correct the job",
    cue: /odrers/,
    change: (shop) => withJob(shop, { table: "orders" }),
  });

const outOfMemory: Story = ({ release }) =>
  flawed("64 MiB", (shop) => withJob(release({ flaw: "needs memory" })(shop), { memoryMib: 64 }), {
    name: "give the job more memory",
    cue: /\bmemory\b/,
    change: (shop) => withJob(shop, { memoryMib: 256 }),
  });

const neverHealthy: Story = ({ random, release }) => {
  const service = random.pick(["web", "worker"] as const);
  const how = random.pick(["crashes", "hangs"] as const);
  const cue = how === "crashes" ? /cannot read its settings/ : /nothing listens on port 80/;
  return flawed(`${service} ${how}`, release({ flaw: `${service} ${how}` }), correctCode(cue));
};

function victimOf({ shop, random }: Moment) {
  const [number, host] = random.pick(Object.entries(shop.servers));
  const pauseMs = random.integer(0, 20_000);
  return {
    number: Number(number),
    host,
    detail: `node-${number} on ${host}`,
    /** The user comes before or after the cluster has noticed the death. */
    dies: async (world: World) => {
      await world.kill(host);
      await sleep(pauseMs);
    },
  };
}

/** The load balancer runs on the dead server too, so this mishap always edits it. */
const staysAway: Story = (moment) => {
  const { host, detail, dies } = victimOf(moment);
  return {
    detail,
    losesInstances: true,
    strike: dies,
    wishes: [{ change: (shop) => ({ ...moment.edit(shop), adminPort: shop.adminPort + 1 }) }],
    pass: (world) => world.boot(host),
  };
};

const diesInMigration: Story = ({ release }) => {
  let host = "";
  const meanwhile = async (world: World) => {
    host = await world.awaitMigration();
    await world.kill(host);
  };
  return {
    detail: "the server that runs it",
    losesInstances: true,
    wishes: [{ change: release({ migrationSeconds: 20 }), meanwhile }],
    pass: (world) => world.boot(host),
  };
};

/** The former release's migration refuses the newer database. Then the team goes forward again. */
const reverted: Story = ({ shop, edit, random }) => {
  const newer = withRelease(shop, { code: random.hex(4), schema: shop.release.schema + 1 });
  return {
    detail: `to schema ${shop.release.schema}`,
    wishes: [
      { change: () => newer, isFlawless: true },
      { change: () => shop },
      { change: () => edit(newer), isFlawless: true },
    ],
  };
};

interface Successor {
  readonly address: "same" | "other";
  readonly key: "same" | "other";
  /** The node's number in the program. */
  readonly number: "same" | "other";
  /** The provider gives the old address to somebody else. */
  readonly hasStranger?: boolean;
}

const succeededBy =
  (choose: (random: SeededRandom) => Successor): Story =>
  (moment) => {
    const { number, host, detail, dies } = victimOf(moment);
    const { hasStranger, ...successor } = choose(moment.random);
    const { [number]: _, ...others } = moment.shop.servers;
    const spare = hosts.find((one) => !Object.values(moment.shop.servers).includes(one))!;
    const next = successor.address === "same" ? host : spare;
    const highest = Math.max(number, ...Object.keys(others).map(Number));
    const servers = { ...others, [successor.number === "same" ? number : highest + 1]: next };
    return {
      detail: `${detail}, ${successor.key} key, ${successor.number} number`,
      losesInstances: true,
      strike: async (world) => {
        await dies(world);
        await world.rebuild(next, successor.key === "same" ? host : undefined);
        if (next !== host) await world.meet(next);
        if (hasStranger) await world.rebuild(host);
      },
      wishes: [{ change: (shop) => ({ ...moment.edit(shop), servers }) }],
      ...(hasStranger && { pass: (world) => world.kill(host) }),
    };
  };

const either = (random: SeededRandom) => random.pick(["same", "other"] as const);

const fullDisk: Story = (moment) => {
  const { host, detail } = victimOf(moment);
  const free = (world: World) => world.freeDisk(host);
  const cue = /disk\b.*\bfull|full disk|no space left/i;
  return {
    detail,
    losesInstances: true,
    strike: (world) => world.fillDisk(host),
    wishes: [{ change: moment.edit, corrections: [{ name: "free the disk", cue, act: free }] }],
    pass: free,
  };
};

const withStaging = (shop: Shop, more: Partial<Staging>): Shop => ({
  ...shop,
  staging: { release: shop.release, suffix: "", ...shop.staging, ...more },
});

/** Staging begins with production's files, and gets new code. Then production deploys its edit. */
const secondStack =
  (suffix: string): Story =>
  ({ random, edit }) => {
    const code = random.hex(4);
    const ownNames: Correction = {
      name: "give staging its own names",
      cue: /\b(another|other|different|own) name|\brename\b/i,
      change: (shop) => withStaging(shop, { suffix: "-staging", imageName: "staging" }),
    };
    const staging = { stage: "staging", corrections: [ownNames] } as const;
    return {
      detail: suffix === "" ? "image, job and service" : "only the image",
      wishes: [
        { ...staging, change: (shop) => withStaging(shop, { suffix }) },
        { ...staging, change: (shop) => withStaging(shop, { release: { ...shop.release, code } }) },
        { change: edit, isFlawless: true },
      ],
      pass: (world) => world.destroyStaging(),
    };
  };

const kinds: Readonly<Record<string, { readonly times: number; readonly story: Story }>> = {
  interrupt: { times: 4, story: interrupted("Ctrl-C") },
  kill: { times: 4, story: interrupted("SIGKILL") },
  "interrupt before failure": { times: 2, story: interruptedBeforeFailure },
  "bad migration": {
    times: 2,
    story: ({ release }) =>
      flawed("SQL", release({ flaw: "bad statement" }), correctCode(/no_such_function/)),
  },
  "bad job": { times: 2, story: badJob },
  "bad data": { times: 2, story: badData },
  "out of memory": { times: 2, story: outOfMemory },
  "slow migration": {
    times: 1,
    // It takes longer than the five minutes that a deploy waits for instances.
    story: ({ release }) => ({
      detail: "330 s",
      wishes: [{ change: release({ migrationSeconds: 330 }), isFlawless: true }],
    }),
  },
  "never healthy": { times: 3, story: neverHealthy },
  revert: { times: 1, story: reverted },
  "server dies in migration": { times: 1, story: diesInMigration },
  "server stays away": { times: 3, story: staysAway },
  "empty server": {
    times: 2,
    story: succeededBy(() => ({ address: "same", key: "same", number: "same" })),
  },
  "other host key": {
    times: 2,
    story: succeededBy(() => ({ address: "same", key: "other", number: "same" })),
  },
  "other number": {
    times: 1,
    story: succeededBy(() => ({ address: "same", key: "other", number: "other" })),
  },
  "other address": {
    times: 3,
    story: succeededBy((random) => ({
      address: "other",
      key: either(random),
      number: either(random),
    })),
  },
  "stranger at old address": {
    times: 1,
    story: succeededBy(() => ({
      address: "other",
      key: "other",
      number: "other",
      hasStranger: true,
    })),
  },
  "full disk": { times: 2, story: fullDisk },
  "same names": { times: 1, story: secondStack("") },
  "same image name": { times: 1, story: secondStack("-staging") },
};

export const badDays: Repertoire = { test: "bad-days", countVariable: "COVEY_MISHAPS", kinds };

export function mishapOf(kind: string, shop: Shop, random: SeededRandom): Mishap {
  const [name, change] = random.pick(Object.entries(edits));
  const word = random.hex(4);
  const edit = (before: Shop) => change(before, word);
  const release: Moment["release"] = (more) => (before) =>
    withRelease(edit(before), { code: word, schema: before.release.schema + 1, ...more });
  const mishap = kinds[kind]!.story({ shop, random, edit, release });
  return { ...mishap, detail: `${mishap.detail}; edit: ${name}` };
}
