import { readBinary } from "../../src/compat/mesos/wire/binary-reader";
import { writeBinary } from "../../src/compat/mesos/wire/binary-writer";
import { operatorShapes } from "../../src/compat/mesos/wire/shapes";
import type { CallAnswer } from "./mesos-client";
import type { SchedulerBench } from "./scheduler-bench";

const json = "application/json";
export const binary = "application/x-protobuf";

type Part = Readonly<Record<string, unknown>>;

/** The operator's side of `POST /api/v1` in either encoding. */
export class OperatorClient {
  constructor(private readonly bench: () => SchedulerBench) {}

  async send(call: Part, type = json, path = "/api/v1"): Promise<CallAnswer> {
    const { call: shape } = operatorShapes();
    const body = type === json ? JSON.stringify(call) : writeBinary(shape, call);
    const bench = this.bench();
    const client = bench.client();
    return bench.during(client.send(body, { "content-type": type, accept: type }, "POST", path));
  }

  /** The answer to a `GET_...` call, in one form for both encodings. */
  async get(type: string): Promise<Part> {
    const said = await this.send({ type });
    const written = await this.send({ type }, binary);
    expect([said.status, written.status]).toEqual([200, 200]);
    const answer = JSON.parse(said.text) as Part;
    const read: Part = readBinary(operatorShapes().response, written.body);
    expect(Object.keys(read)).toEqual(["type", type.toLowerCase()]);
    expect(read["type"]).toBe(type);
    expect(answer["type"]).toBe(type);
    return answer[type.toLowerCase()] as Part;
  }

  async does(type: string, part: Part, encoding = json): Promise<void> {
    const answer = await this.send({ type, [type.toLowerCase()]: part }, encoding);
    expect([answer.status, answer.text]).toEqual([200, ""]);
  }
}
