/** The protocol by which nodes keep copies of each other's output. */
import { status } from "@grpc/grpc-js";
import type { CopyPiece, CopyState } from "../../ports/output-copies";
import { type Descriptor, methodOf } from "../../lib/protobuf/method";
import { message } from "./message-declaration";
import type { PeerCall, PeerService } from "./peer-service";
import { WireMessage } from "./wire";

/** The rules for changes are those of `descriptor.ts`. */
const copyDescriptor: Descriptor = {
  nested: {
    covey: {
      nested: {
        copies: {
          nested: {
            v1: {
              nested: {
                OutputCopies: {
                  methods: {
                    Keep: {
                      comment: "A piece of a copy.",
                      requestType: "Piece",
                      responseType: "State",
                    },
                    Find: {
                      comment: "Where a copy ends.",
                      requestType: "Question",
                      responseType: "State",
                    },
                  },
                },
                Piece: message({
                  task: ["string", 1],
                  container: ["string", 2],
                  keepBytes: ["uint32", 3],
                  runs: ["uint32", 4],
                  offset: ["uint64", 5, "optional"],
                  data: ["bytes", 6],
                }),
                Question: message({ task: ["string", 1] }),
                State: message({
                  end: ["uint64", 1],
                  last: ["LineTime", 2, "repeated"],
                  isComplete: ["bool", 3],
                }),
                LineTime: message({ time: ["string", 1], lines: ["uint32", 2] }),
              },
            },
          },
        },
      },
    },
  },
};

const name = "covey.copies.v1.OutputCopies";

/** Each side throws WireError for what it cannot read, and the call fails. */
export const copyService: PeerService<{
  Keep: [CopyPiece, CopyState];
  Find: [{ readonly task: string }, CopyState | undefined];
}> = {
  name,
  calls: {
    Keep: protobufCall("Keep", decodePiece, decodeState),
    Find: {
      ...protobufCall<{ task: string }, CopyState | undefined>("Find", decodeQuestion, decodeState),
      notFound: "no copy of this task is here",
    },
  },
  failsWith: status.INTERNAL,
};

function decodePiece(value: unknown): CopyPiece {
  const piece = new WireMessage(value, "Piece");
  return {
    task: piece.filled("task"),
    container: piece.filled("container"),
    keepBytes: piece.integer("keepBytes"),
    runs: piece.integer("runs"),
    offset: piece.optional("offset", (field) => piece.integer(field)),
    data: piece.bytes("data"),
  };
}

function decodeQuestion(value: unknown): { task: string } {
  return { task: new WireMessage(value, "Question").filled("task") };
}

function decodeState(value: unknown): CopyState {
  const state = new WireMessage(value, "State");
  return {
    end: state.integer("end"),
    last: state
      .messages("last")
      .map((one) => ({ time: one.filled("time"), lines: one.integer("lines") })),
    isComplete: state.flag("isComplete"),
  };
}

function protobufCall<Request extends object, Answer extends object | undefined>(
  call: string,
  request: (value: unknown) => Request,
  answer: (value: unknown) => Answer,
): PeerCall<Request, Answer> {
  const method = methodOf(copyDescriptor, name, call);
  return {
    request: {
      encode: method.requestSerialize,
      decode: (bytes) => request(method.requestDeserialize(bytes)),
    },
    answer: {
      encode: (value) => method.responseSerialize(value ?? {}),
      decode: (bytes) => answer(method.responseDeserialize(bytes)),
    },
  };
}
