import { parseShapes } from "./parse-shapes";
import { protoFiles } from "./proto-files";
import type { Shape } from "./shape";

interface Shapes {
  readonly call: Shape;
  readonly event: Shape;
  readonly response: Shape;
}

let made: Shapes | undefined;

/** Created when first used, so that agents without Mesos calls do not pay for it. */
export function shapes(): Shapes {
  made ??= parsed("mesos.v1.scheduler");
  return made;
}

let operators: Shapes | undefined;

/** The operator API's messages. */
export function operatorShapes(): Shapes {
  operators ??= parsed("mesos.v1.master");
  return operators;
}

function parsed(scope: string): Shapes {
  const named = parseShapes(Object.values(protoFiles));
  return {
    call: named(`${scope}.Call`),
    event: named(`${scope}.Event`),
    response: named(`${scope}.Response`),
  };
}
