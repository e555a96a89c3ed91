/** The parts of a DNS message (RFC 1035, 4.1) that a forwarder needs. */

const headerBytes = 12;
/** Bytes of the question's type and class. */
const questionEndBytes = 4;
/** Without this flag, glibc and Go take an empty answer for a referral. */
const recursionAvailable = 0x80;
/** A and ANY. */
const typesWithAddress = [1, 255];
/** The addresses of links and aliases last as long as their container. */
const ttlSeconds = 240;

export const rcode = { noError: 0, serverFailure: 2, nameError: 3, refused: 5 } as const;

interface Question {
  /** In lower case, with the last label last; empty for the root. */
  readonly labels: readonly string[];
  /** Offset of the question's end in the message. */
  readonly end: number;
}

/** undefined: the message is not a question that any server would answer. */
export function questionOf(message: Buffer): Question | undefined {
  const isQuestion = message.length > headerBytes && (message.readUInt8(2) & 0x80) === 0;
  if (!isQuestion || message.readUInt16BE(4) !== 1) return undefined;
  const labels: string[] = [];
  let at = headerBytes;
  for (;;) {
    const length = message[at];
    // A length from 64 on is a pointer, which the first name in a message cannot have.
    if (length === undefined || length > 63) return undefined;
    at += 1;
    if (length === 0) break;
    labels.push(message.toString("latin1", at, at + length).toLowerCase());
    at += length;
  }
  const end = at + questionEndBytes;
  return end <= message.length ? { labels, end } : undefined;
}

/** Makes an answer without records. */
export function emptyAnswer(question: Buffer, end: number, code: number): Buffer {
  const answer = Buffer.from(question.subarray(0, end));
  // An answer repeats the opcode and the "recursion desired" bit of its question.
  answer.writeUInt8(0x80 | (answer.readUInt8(2) & 0x79), 2);
  answer.writeUInt8(code, 3);
  answer.fill(0, 6, headerBytes);
  return answer;
}

/** Answers for a name that has one IPv4 address and no other record. */
export function addressAnswer(question: Buffer, end: number, address: string): Buffer {
  const answer = emptyAnswer(question, end, recursionAvailable | rcode.noError);
  if (!typesWithAddress.includes(question.readUInt16BE(end - questionEndBytes))) return answer;
  answer.writeUInt16BE(1, 6);
  // A pointer to the question's name, type A, class IN, the TTL, and the data's length.
  const head = [0xc0, headerBytes, 0, 1, 0, 1, 0, 0, 0, ttlSeconds, 0, 4];
  return Buffer.concat([answer, Buffer.from([...head, ...address.split(".").map(Number)])]);
}

export function rcodeOf(answer: Buffer): number {
  return answer.readUInt8(3) & 0x0f;
}

export function hasRecords(answer: Buffer): boolean {
  return answer.readUInt16BE(6) > 0;
}

/** Whether the message answers this question, and was not made up by a third party. */
export function isAnswerTo(question: Buffer, end: number, answer: Buffer): boolean {
  return (
    answer.length >= headerBytes &&
    (answer.readUInt8(2) & 0x80) !== 0 &&
    answer.readUInt16BE(0) === question.readUInt16BE(0) &&
    // Some servers leave the question out when they refuse.
    (answer.readUInt16BE(4) === 0 ||
      answer.toString("latin1", headerBytes, end).toLowerCase() ===
        question.toString("latin1", headerBytes, end).toLowerCase())
  );
}
