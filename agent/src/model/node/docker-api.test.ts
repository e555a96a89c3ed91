import { EventEmitter } from "node:events";
import { dockerApiPath, nameDockerApi, progressFault } from "./docker-api";

test.each([
  ["1.41", "/v1.41"],
  ["1.45", "/v1.45"],
  ["1.52", "/v1.45"],
  [undefined, ""],
  ["2.0", ""],
])("an engine that offers %s is called with '%s'", (offered, path) => {
  expect(dockerApiPath(offered)).toBe(path);
});

test.each([
  [{ errorDetail: { message: "denied" }, error: "denied" }, "denied"],
  [{ errorDetail: { message: "denied" } }, "denied"],
  [{ error: "denied" }, "denied"],
  [{ errorDetail: {}, error: "denied" }, "denied"],
  [{}, undefined],
])("a pull that reports %j has failed with %s", (line, fault) => {
  expect(progressFault(line)).toBe(fault);
});

/** An engine that refuses unknown versions, as moby's version middleware does. */
class Engine {
  readonly asked: string[] = [];
  up = true;

  constructor(public versions: readonly [number, number]) {}

  dial(request: { path: string }, done: (error: Error | null, answer: unknown) => void): void {
    this.asked.push(request.path);
    const [oldest, newest] = this.versions;
    const minor = Number(/^\/v1\.(\d+)\//.exec(request.path)?.[1] ?? newest);
    if (!this.up) done(new Error("connect ECONNREFUSED"), null);
    else if (minor < oldest || minor > newest)
      done(Object.assign(new Error("client version"), { statusCode: 400 }), null);
    else if (request.path === "/_ping") {
      const headers = { "api-version": `1.${newest}` };
      const pong = Object.assign(new EventEmitter(), {
        headers,
        resume: () => void pong.emit("end"),
        destroy: () => undefined,
      });
      done(null, pong);
    } else done(null, "answer");
  }
}

function call(modem: Engine, path: string): string {
  let said = "nothing";
  modem.dial({ path }, (error, answer) => (said = error?.message ?? String(answer)));
  return said;
}

describe("a client that names the version", () => {
  test("asks for it once", () => {
    const modem = new Engine([24, 41]);
    nameDockerApi({ modem });
    expect([call(modem, "/info"), call(modem, "/networks")]).toEqual(["answer", "answer"]);
    expect(modem.asked).toEqual(["/_ping", "/v1.41/info", "/v1.41/networks"]);
  });

  test("learns the version from any ping", () => {
    const modem = new Engine([44, 52]);
    nameDockerApi({ modem });
    expect([call(modem, "/_ping"), call(modem, "/info")]).toEqual(["OK", "answer"]);
    expect(modem.asked).toEqual(["/_ping", "/v1.45/info"]);
  });

  test("asks again after the engine was unavailable or has another version", () => {
    const modem = new Engine([24, 45]);
    nameDockerApi({ modem });
    call(modem, "/info");
    modem.up = false;
    expect([call(modem, "/info"), call(modem, "/info")]).toEqual(
      Array.from({ length: 2 }, () => "connect ECONNREFUSED"),
    );
    Object.assign(modem, { up: true, versions: [24, 41] });
    expect(call(modem, "/info")).toBe("answer");
    modem.versions = [24, 40];
    expect([call(modem, "/info"), call(modem, "/info")]).toEqual(["client version", "answer"]);
    expect(modem.asked.at(-1)).toBe("/v1.40/info");
  });
});
