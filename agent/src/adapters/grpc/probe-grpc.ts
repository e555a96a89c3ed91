import { Client, credentials, status } from "@grpc/grpc-js";
import type { MethodDefinition, ServiceError } from "@grpc/grpc-js";
import { nothingListens, type ProbeFault, tooLate } from "../../ports/prober";
import { methodOf } from "../../lib/protobuf/method";

interface Answer {
  readonly status: string;
}

/** https://github.com/grpc/grpc/blob/master/doc/health-checking.md */
const check = healthCheckMethod();

/**
 * Asks the health service of a gRPC server, without TLS. '' as `service` means the server as a
 * whole.
 */
export function probeGrpc(
  address: string,
  port: number,
  service: string,
  timeoutMs: number,
): Promise<ProbeFault | undefined> {
  // A connection pool of its own: another probe's half-open connection would be used otherwise.
  const client = new Client(`${address}:${port}`, credentials.createInsecure(), {
    "grpc.use_local_subchannel_pool": 1,
    "grpc.enable_retries": 0,
  });
  return new Promise((resolve) => {
    client.makeUnaryRequest(
      check.path,
      check.requestSerialize,
      check.responseDeserialize,
      { service },
      { deadline: Date.now() + timeoutMs },
      (error, answer) => {
        client.close();
        resolve(error ? explain(error, timeoutMs) : judge(answer));
      },
    );
  });
}

function judge(answer: Answer | undefined): string | undefined {
  return answer?.status === "SERVING" ? undefined : `answered ${answer?.status ?? "nothing"}`;
}

function explain(error: ServiceError, timeoutMs: number): ProbeFault {
  if (error.details.includes("ECONNREFUSED")) return nothingListens;
  if (error.details.startsWith("No connection established"))
    return "no gRPC connection could be made; the port must speak HTTP/2 without TLS";
  switch (error.code) {
    case status.DEADLINE_EXCEEDED:
      return tooLate("no answer", timeoutMs);
    case status.UNIMPLEMENTED:
      return "the server has no grpc.health.v1.Health service";
    case status.NOT_FOUND:
      return "the server does not know this service";
    default:
      return error.details === "" ? error.message : error.details;
  }
}

function healthCheckMethod(): MethodDefinition<object, Answer> {
  return methodOf(
    {
      nested: {
        "grpc.health.v1": {
          nested: {
            Health: {
              methods: {
                Check: {
                  comment: "What is known of one service.",
                  requestType: "Request",
                  responseType: "Response",
                },
              },
            },
            Request: { fields: { service: { type: "string", id: 1 } } },
            Response: { fields: { status: { type: "ServingStatus", id: 1 } } },
            ServingStatus: {
              values: { UNKNOWN: 0, SERVING: 1, NOT_SERVING: 2, SERVICE_UNKNOWN: 3 },
            },
          },
        },
      },
    },
    "grpc.health.v1.Health",
    "Check",
  );
}
