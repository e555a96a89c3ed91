import { text } from "../../../model/option-readers";
import { type RecordHost, type RecordKind, RecordReader } from "../../kit/record-reader";
import { number, shapeOf } from "../../kit/record-shape";
import { logIfUnexpected, tolerate } from "../../kit/unexpected";
import { type Crashes, isCrashLoop } from "../state/crashes";
import { frameworkName } from "../placement/task";

/** A service with many instances may crash many times a second. */
const writeEveryMs = 30_000;

interface Stored extends Omit<Crashes, "lastMs"> {
  readonly version: string;
  /** Calendar time. */
  readonly lastAtMs: number;
}

const crashRecords: RecordKind<Stored> = {
  framework: frameworkName,
  folder: "crashes/",
  read: shapeOf<Stored>({
    version: text,
    count: number,
    relapses: number,
    lastAtMs: number,
    last: text,
  }),
  effect: "that service's crashes are counted anew",
};

export interface CrashLoop {
  readonly name: string;
  readonly version: string;
  readonly crashes: Crashes;
}

/**
 * Stores the crashes that are a standing problem, so that the problem outlasts a change of master.
 * If a record is lost, the next master only counts anew.
 */
export class CrashRecords {
  /** By service: when its record was last written or read, monotonic. */
  private readonly storedMs = new Map<string, number>();
  private readonly reader: RecordReader<Stored>;
  private isRead = false;

  constructor(
    private readonly host: RecordHost,
    private readonly inherit: (loop: CrashLoop) => void,
  ) {
    this.reader = new RecordReader(host, crashRecords);
  }

  /** Called while the store answers. It reads once in a term, and deletes what has expired. */
  async read(): Promise<void> {
    if (this.isRead) return;
    this.isRead = true;
    try {
      for (const [name, stored] of (await this.reader.read()).found) this.take(name, stored);
    } catch (error) {
      logIfUnexpected(this.host, "reading the crashes", error);
      this.isRead = false;
    }
  }

  note({ name, version, crashes }: CrashLoop): void {
    const { clock } = this.host;
    const nowMs = clock.nowMs();
    if (nowMs - (this.storedMs.get(name) ?? -Infinity) < writeEveryMs) return;
    this.storedMs.set(name, nowMs);
    const { lastMs, ...others } = crashes;
    const lastAtMs = clock.wallMs() - (nowMs - lastMs);
    this.write(name, { version, lastAtMs, ...others });
  }

  /** The service is no longer wanted. */
  forget(name: string): void {
    if (this.storedMs.delete(name)) this.write(name, undefined);
  }

  private take(name: string, { version, lastAtMs, ...others }: Stored): void {
    const { clock } = this.host;
    const crashes = { ...others, lastMs: clock.nowMs() - Math.max(0, clock.wallMs() - lastAtMs) };
    if (!isCrashLoop(crashes, clock.nowMs())) {
      this.write(name, undefined);
      return;
    }
    this.storedMs.set(name, crashes.lastMs);
    this.inherit({ name, version, crashes });
  }

  private write(name: string, value: Stored | undefined): void {
    const change = [crashRecords.folder + name, value && JSON.stringify(value)] as const;
    void this.host.records
      .write(new Map([change]))
      .catch(tolerate(this.host, "writing the crashes"));
  }
}
