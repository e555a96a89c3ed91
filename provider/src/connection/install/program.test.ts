import type { Connection } from "../connection";
import { consulProgram, nodeProgram, placeProgram } from "./program";

const x64 = { os: "linux", arch: "x64" };

/** A machine on which a program says this when it is started. */
function machine(said: { readonly code: number; readonly stderr: string }): {
  readonly connection: Connection;
  readonly done: string[];
} {
  const done: string[] = [];
  const connection: Partial<Connection> = {
    description: "container covey-prod-n1",
    platform: () => Promise.resolve({ os: "linux", arch: "arm64" }),
    placeProgram: (_, path) => Promise.resolve(void done.push(`placed ${path}`)),
    removeProgram: (path) => Promise.resolve(void done.push(`removed ${path}`)),
    run: () => Promise.resolve({ stdout: "", ...said }),
  };
  return { connection: connection as Connection, done };
}

test.each([
  ["Node.js", nodeProgram, "runtime"],
  ["Consul", consulProgram, "consul_binary"],
])("%s for another kind of machine is refused before it is sent", async (_, kind, field) => {
  const { connection, done } = machine({ code: 0, stderr: "" });
  const program = { path: process.execPath, hash: "", platform: x64 };
  await expect(
    placeProgram(connection, { path: "/data/program", kind, program }, () => undefined),
  ).rejects.toMatchObject({
    field,
    message: expect.stringMatching(
      new RegExp(`is linux/arm64, but .* is for linux/x64\\. Set ${field} to a .* for linux/arm64`),
    ) as string,
  });
  expect(done).toEqual([]);
});

test("a program that was named is started once, and does not stay where it cannot run", async () => {
  const { connection, done } = machine({ code: 126, stderr: "sh: 1: Exec format error" });
  const program = { path: process.execPath, hash: "", platform: undefined };
  const placement = { path: "/data/consul-1", kind: consulProgram, program };
  await expect(placeProgram(connection, placement, () => undefined)).rejects.toThrow(
    /another kind of processor; set consul_binary to a Consul program/,
  );
  expect(done).toEqual(["placed /data/consul-1", "removed /data/consul-1"]);
});

describe("a Node.js of which the greater part is a library beside it", () => {
  const stderr =
    "/data/node-1: error while loading shared libraries: libnode.so.127: cannot open shared object file";
  const program = { path: process.execPath, hash: "", platform: undefined };
  const placement = { path: "/data/node-1", kind: nodeProgram, program };

  test("runs where it is on the machine of the provider", async () => {
    const { connection, done } = machine({ code: 127, stderr });
    connection.linkProgram = (from, path) => {
      connection.run = () => Promise.resolve({ code: 0, stdout: "v26.1.0\n", stderr: "" });
      return Promise.resolve(void done.push(`linked ${path} to ${from}`));
    };
    await placeProgram(connection, placement, () => undefined);
    expect(done).toEqual(["placed /data/node-1", `linked /data/node-1 to ${process.execPath}`]);
  });

  test("is told from one that the other machine lacks something for", async () => {
    const { connection, done } = machine({ code: 127, stderr });
    await expect(placeProgram(connection, placement, () => undefined)).rejects.toThrow(
      /separate file, libnode\.so\.127, .*; set runtime to a Node\.js program in one file/,
    );
    expect(done).toEqual(["placed /data/node-1", "removed /data/node-1"]);
  });
});

test("a library that a newer Node.js needs is named with its package", async () => {
  const stderr = "node: error while loading shared libraries: libatomic.so.1: cannot open";
  const { connection } = machine({ code: 127, stderr });
  const program = { path: process.execPath, hash: "", platform: undefined };
  const placement = { path: "/data/node-1", kind: nodeProgram, program };
  await expect(placeProgram(connection, placement, () => undefined)).rejects.toThrow(
    /needs libatomic\.so\.1, which is missing; install it there \(Debian: apt-get install libatomic1\), or set runtime/,
  );
});

test.each(["1.8.0", "1.22.3", "2.0.1"])("Consul %s will do", async (version) => {
  const { connection } = machine({ code: 0, stderr: "" });
  connection.run = () =>
    Promise.resolve({ code: 0, stdout: `Consul v${version}\nRevision 1\n`, stderr: "" });
  const program = { path: process.execPath, hash: "", platform: undefined };
  const placement = { path: "/data/consul-1", kind: consulProgram, program };
  await expect(placeProgram(connection, placement, () => undefined)).resolves.toBeUndefined();
});

test("a program that runs but is another one is refused by what it says", async () => {
  const { connection } = machine({ code: 0, stderr: "" });
  const program = { path: process.execPath, hash: "", platform: undefined };
  const placement = { path: "/data/consul-1", kind: consulProgram, program };
  await expect(placeProgram(connection, placement, () => undefined)).rejects.toThrow(
    /it prints '', but Consul from 1\.8 to the last 2\.x is needed; set consul_binary to that/,
  );
});
