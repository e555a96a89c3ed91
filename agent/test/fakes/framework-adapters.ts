import type { FrameworkAdapters } from "../../src/frameworks/built-in";
import { MemoryBackups } from "./memory-backups";

const absent = (): Promise<never> => Promise.reject(new Error("this test has no such adapter"));

/** For masters that get no certificates and keep no volumes. */
export const absentAdapters: Omit<FrameworkAdapters, "catalog"> = {
  authority: {
    newKey: absent,
    thumbprint: () => "",
    expiryOf: () => undefined,
    namesOf: () => [],
    order: absent,
    renewalWindow: absent,
  },
  alerts: {
    cluster: "test",
    *problems() {
      yield;
      return undefined;
    },
  },
  resolver: { resolve: absent },
  dns: { cluster: "test", openZone: () => ({ read: absent, change: absent }) },
  openCloud: () => ({ find: absent, powerOff: absent, tryPowerOff: absent }),
  orderVolume: absent,
  importCalls: { offer: absent, send: absent },
  askMember: absent,
  recentCounts: absent,
  backups: new MemoryBackups().worldOf(""),
  images: {
    orderBlobs: absent,
    orderBuild: absent,
    preload: absent,
    uploads: { node: "", take: absent, find: absent, keepText: absent },
  },
};
