/** The protocol by which nodes keep copies of each other's output. */
import type { MethodDefinition } from "@grpc/grpc-js";
import type { CopyPiece, CopyState } from "../../ports/output-copies";
import { type Descriptor, methodOf } from "../../protobuf/method";
import { message } from "./message-declaration";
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

const service = "covey.copies.v1.OutputCopies";

/** Each side throws WireError for what it cannot read, and the call fails. */
export const keepMethod = typed(
  methodOf(copyDescriptor, service, "Keep"),
  (value): CopyPiece => {
    const piece = new WireMessage(value, "Piece");
    return {
      task: piece.filled("task"),
      container: piece.filled("container"),
      keepBytes: piece.integer("keepBytes"),
      runs: piece.integer("runs"),
      offset: piece.optional("offset", (field) => piece.integer(field)),
      data: piece.bytes("data"),
    };
  },
  decodeState,
);

export const findMethod = typed(
  methodOf(copyDescriptor, service, "Find"),
  (value): { readonly task: string } => ({
    task: new WireMessage(value, "Question").filled("task"),
  }),
  decodeState,
);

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

function typed<Request extends object, Response extends object>(
  method: MethodDefinition<object, object>,
  request: (value: unknown) => Request,
  response: (value: unknown) => Response,
): MethodDefinition<Request, Response> {
  return {
    ...method,
    requestDeserialize: (bytes) => request(method.requestDeserialize(bytes)),
    responseDeserialize: (bytes) => response(method.responseDeserialize(bytes)),
  };
}
