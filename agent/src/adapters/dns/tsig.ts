/** Signs a request with a shared key, and checks the signatures of its answers (RFC 8945). */
import { createHmac, timingSafeEqual } from "node:crypto";
import { classes, counted, encodeName, encodeRecord, headerBytes } from "./dns-message";
import { type Message, readName, types, uint } from "./dns-message";

export interface TsigKey {
  readonly name: string;
  /** Such as `hmac-sha256`. */
  readonly algorithm: string;
  readonly secret: Buffer;
}

/** How far the two clocks may differ. */
const fudgeSeconds = 300;

const objections: Readonly<Record<number, string>> = {
  16: "does not accept the key's secret (BADSIG): correct the secret",
  17: "knows no key of this name and algorithm (BADKEY): correct 'keyName' or 'algorithm'",
  18: "has a clock that differs from the master's by over five minutes (BADTIME): set both clocks",
};

/** One request with its answers. Each signature also covers the one before it. */
export class SignedExchange {
  private mac: Buffer = Buffer.alloc(0);
  private isFirstAnswer = true;
  /** A zone transfer may sign only every hundredth message. */
  private unsigned: Buffer[] = [];

  constructor(private readonly key: TsigKey) {}

  /** Whether a signature covers all answers so far. */
  get isProven(): boolean {
    return !this.isFirstAnswer && this.unsigned.length === 0;
  }

  sign(request: Buffer): Buffer {
    const { name, algorithm } = this.key;
    const times = Buffer.concat([uint(Math.floor(Date.now() / 1000), 6), uint(fudgeSeconds, 2)]);
    const noError = Buffer.alloc(4);
    this.mac = this.digest([request, this.variables(times, noError)]);
    const id = request.subarray(0, 2);
    const data = Buffer.concat([encodeName(algorithm), times, counted(this.mac, 2), id, noError]);
    const record = encodeRecord({ name, type: types.TSIG, class: classes.ANY, ttl: 0, data });
    return Buffer.concat([withAdditional(request, 1), record]);
  }

  /** Returns what is wrong, as the end of a sentence about the server. */
  check(bytes: Buffer, { signature }: Message): string | undefined {
    if (!signature) {
      this.unsigned.push(bytes);
      return undefined;
    }
    const { data, at } = signature;
    const timesAt = readName(data, 0).end;
    const times = data.subarray(timesAt, timesAt + 8);
    const mac = data.subarray(timesAt + 10, timesAt + 10 + data.readUInt16BE(timesAt + 8));
    const error = data.subarray(timesAt + 12 + mac.length);
    const code = error.readUInt16BE(0);
    if (code !== 0) return objections[code] ?? `refuses the signature with the error ${code}`;
    const expected = this.digest([
      counted(this.mac, 2),
      ...this.unsigned,
      withAdditional(bytes.subarray(0, at), -1),
      this.isFirstAnswer ? this.variables(times, error) : times,
    ]);
    if (mac.length !== expected.length || !timingSafeEqual(mac, expected))
      return "answers with a wrong signature: check that nothing between it and the master changes DNS messages";
    [this.mac, this.isFirstAnswer, this.unsigned] = [mac, false, []];
    return undefined;
  }

  private variables(times: Buffer, error: Buffer): Buffer {
    const { name, algorithm } = this.key;
    const record = [encodeName(name), uint(classes.ANY, 2), uint(0, 4)];
    return Buffer.concat([...record, encodeName(algorithm), times, error]);
  }

  private digest(parts: readonly Buffer[]): Buffer {
    const { algorithm, secret } = this.key;
    return createHmac(algorithm.replace("hmac-", ""), secret).update(Buffer.concat(parts)).digest();
  }
}

/** A copy whose header counts more or fewer additional records. */
function withAdditional(message: Buffer, more: number): Buffer {
  const [copy, at] = [Buffer.from(message), headerBytes - 2];
  copy.writeUInt16BE(copy.readUInt16BE(at) + more, at);
  return copy;
}
