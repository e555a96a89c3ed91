/** Each test puts one fault into the master, and expects the pool's simulation to notice it. */
import { KeptRooms } from "../../src/frameworks/services/placement/kept-rooms";
import { Scaler } from "../../src/frameworks/services/scale/scaler";
import { ServicesScheduler } from "../../src/frameworks/services/scheduler";
import { Allocator } from "../../src/master/allocation/index";
import { Survey } from "../../src/master/kernel/pool/survey";
import { Tenant } from "../../src/master/kernel/pool/victims";
import { someOf } from "../share";
import { runPoolChaos } from "./pool-chaos";

jest.setTimeout(600_000);
afterEach(() => jest.restoreAllMocks());

it.each(Array.from({ length: someOf(2) }, (_, seed) => seed))(
  "the pool keeps its rules in chaos, seed %d",
  async (seed) => {
    expect((await runPoolChaos(seed, 1)).broken).toBeUndefined();
  },
);

/** The method as it is before a test replaces it. */
const realOf = <T extends object, K extends keyof T>(prototype: T, method: K): T[K] =>
  prototype[method];

function afterScaler(method: "take" | "setScale", after: (scaler: Scaler) => unknown): void {
  const real = realOf(Scaler.prototype, method);
  jest.spyOn(Scaler.prototype, method).mockImplementation(function (
    this: Scaler,
    ...given: unknown[]
  ) {
    Reflect.apply(real, this, given);
    after(this);
  });
}

const faults: [rule: number, fault: string, put: () => unknown][] = [
  [
    1,
    "a wish beyond max",
    () => afterScaler("take", (scaler) => (scaler.wish = Math.max(scaler.wish, scaler.need ?? 0))),
  ],
  [
    2,
    "a tenant without a floor",
    () => jest.spyOn(Tenant.prototype, "canSpare").mockReturnValue(true),
  ],
  [
    3,
    "victims in spite of free room",
    () => {
      const roomsFor = realOf(Survey.prototype, "roomsFor");
      jest.spyOn(Survey.prototype, "spareNeedless").mockReturnValue();
      jest.spyOn(Survey.prototype, "roomsFor").mockImplementation(function (
        this: Survey,
        ...given
      ) {
        return new Map(
          [...roomsFor.apply(this, given)].map(([node, free]) => [
            node,
            given[1] ? { ...free, cpus: 0 } : free,
          ]),
        );
      });
    },
  ],
  [
    4,
    "held room that is offered to others",
    () => jest.spyOn(Allocator.prototype, "setHeld").mockReturnValue(),
  ],
  [
    5,
    "tasks that never yield",
    () => jest.spyOn(Tenant.prototype, "canSpare").mockReturnValue(false),
  ],
  [
    6,
    "tenants that rob each other",
    () =>
      jest.spyOn(Tenant.prototype, "idleShare", "get").mockImplementation(function (this: Tenant) {
        return new Error().stack?.includes("mayTake") ? 1 : 0;
      }),
  ],
  [
    7,
    "a silent source that counts as no load",
    () =>
      afterScaler("take", (scaler) => {
        if (scaler.gap && scaler.wish > 2) scaler.wish--;
      }),
  ],
  [
    7,
    "a new master that starts from min",
    () => jest.spyOn(Scaler.prototype, "keep").mockReturnValue(),
  ],
  [
    8,
    "a taking back that counts as a failure",
    () => {
      const event = realOf(ServicesScheduler.prototype, "event");
      jest.spyOn(ServicesScheduler.prototype, "event").mockImplementation(function (
        this: ServicesScheduler,
        told,
        at,
      ) {
        const isTakenBack = told.kind === "update" && told.status.reason === "taken-back";
        return event.call(
          this,
          isTakenBack ? { ...told, status: { ...told.status, reason: "container-exited" } } : told,
          at,
        );
      });
    },
  ],
  [
    9,
    "an apply that resets the wish",
    () => afterScaler("setScale", (scaler) => (scaler.wish = 2)),
  ],
  [
    10,
    "instances above min that never give way",
    () => jest.spyOn(ServicesScheduler.prototype, "extras").mockReturnValue([]),
  ],
  [
    11,
    "freed room that goes to whoever asks",
    () => jest.spyOn(KeptRooms.prototype, "of").mockReturnValue([]),
  ],
];

it.each(faults)("the simulation notices by rule %d %s", async (rule, _fault, put) => {
  put();
  const first: (string | undefined)[] = [];
  for (let seed = 1; seed <= 6 && !first.some((one) => one?.includes(`rule ${rule}`)); seed++)
    first.push((await runPoolChaos(seed, 1)).broken?.split("\n")[0]);
  expect(first).toContainEqual(expect.stringContaining(`rule ${rule}`));
});
