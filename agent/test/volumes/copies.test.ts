/** Moves and snapshots by the node's driver, with real files, real gRPC, and an old and a current rsync. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Duplex } from "node:stream";
import { ensureOldRsync } from "../../../scripts/old-rsync";
import { firstDifference } from "../../src/adapters/volumes/comparison";
import { Tree } from "../../src/adapters/volumes/listing";
import { LocalDriver } from "../../src/adapters/volumes/local-driver";
import type * as Program from "../../src/adapters/volumes/program";
import { type GrpcServer, startGrpc } from "../../src/api/grpc/gate";
import { PeerClient } from "../../src/api/grpc/peer-client";
import { serve } from "../../src/api/grpc/peer-server";
import { volumeService } from "../../src/api/grpc/volume-service";
import type { DataSource, LocalCopy, MakeOrder } from "../../src/model/volume/order";
import { TestAuthority } from "../fakes/certificates";
import { SeededRandom } from "../fakes/seeded-random";
import { silentLog as log } from "../fakes/silent-log";
import { describeWith, imageProbe, rsyncProbe } from "../needs";
import { someOf } from "../share";
import { AwkwardFiles, described, overwrite } from "./awkward-files";

jest.setTimeout(120_000);

const { signal } = new AbortController();
const usualPath = process.env["PATH"] ?? "";
const mebibyte = 1024 * 1024;
const address = "127.79.1.77";

interface Made {
  readonly copy: LocalCopy;
  readonly data: string;
}

let root: string;
let driver: LocalDriver;
let made: Made[];

let server: GrpcServer;
let dial: (source: DataSource) => Duplex;

beforeAll(async () => {
  const tls = await (await TestAuthority.make()).issue("n1", address);
  const refuse = () => Promise.reject(new Error("it only sends data"));
  const served = serve(
    volumeService,
    { Order: refuse, Ask: refuse, Round: refuse },
    {
      async Read(request, peer) {
        for (const { copy } of made)
          if (copy.id === request.copy) await driver.send(copy, request, peer);
      },
    },
  );
  server = await startGrpc({ address, port: 0, tls, log, services: [served] });
  const client = new PeerClient(volumeService, { tls, log }, () => [address, server.port]);
  dial = (source) => client.stream("n1", "Read", source);
});

afterAll(() => server.close());

beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "covey-copies-"));
  made = [];
  driver = new LocalDriver({
    cluster: "copies",
    services: {} as never,
    root: join(root, "volumes"),
    findNamed: () => Promise.resolve(undefined),
    openArchive: () => Promise.reject(new Error("there is no archive")),
    dial,
  });
});

afterEach(async () => {
  process.env["PATH"] = usualPath;
  for (const { copy } of made) await driver.remove(copy.id);
  fs.rmSync(root, { recursive: true });
});

async function make(more: Partial<MakeOrder> = {}): Promise<Made> {
  const id = String(made.length).padStart(16, "0");
  const wish = { volume: "data", uid: "u", member: 0, sizeMiB: 16, ...more };
  const form = await driver.make(id, { form: "directory", ...wish, kind: "make" });
  const unused = { role: "partial", claims: [], hooks: {}, paused: [] } as const;
  const copy: LocalCopy = { ...wish, ...unused, id, form, mark: "m", epoch: 0 };
  const one = { copy, data: await driver.mount(copy) };
  made.push(one);
  return one;
}

function pull(from: Made, to: Made, pass: "first" | "last"): Promise<void> {
  const source = { node: "n1", copy: from.copy.id, mark: "m" };
  return driver.pull(to.copy, source, { last: pass === "last", signal });
}

/** `beforePause` runs between the snapshot's two passes. Resolves to the snapshot's folder. */
async function snapshot({ copy }: Made, beforePause: () => void): Promise<string> {
  await driver.snapshot(copy, "s", (work) => {
    beforePause();
    return work();
  });
  return driver.mount(copy, "s");
}

/** Puts a shell script before the node's program of that name. */
function standIn(program: string, script: string): void {
  fs.mkdirSync(join(root, "bin"), { recursive: true });
  fs.writeFileSync(join(root, "bin", program), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  process.env["PATH"] = `${join(root, "bin")}:${usualPath}`;
}

describeWith("rsync", rsyncProbe, "a copy", () => {
  describe.each(["3.2.7", "the machine's"])("with rsync %s", (version) => {
    beforeEach(async () => {
      if (version === "3.2.7")
        process.env["PATH"] = `${dirname(await ensureOldRsync())}:${usualPath}`;
    });

    it.each([4, mebibyte / 2])("a move carries %d zeros at the end of a file", async (zeros) => {
      const [from, to] = [await make(), await make()];
      fs.writeFileSync(join(from.data, "f"), Buffer.alloc(mebibyte, "old bytes"));
      await pull(from, to, "first");
      overwrite(join(from.data, "f"), mebibyte - zeros, Buffer.alloc(zeros));
      await pull(from, to, "last");
      expect(described(to.data)).toEqual(described(from.data));
    });

    it("a move carries a write that has kept the file's time", async () => {
      const [from, to] = [await make(), await make()];
      const write = (text: string): void => {
        fs.writeFileSync(join(from.data, "f"), text);
        fs.utimesSync(join(from.data, "f"), 1000, 1000);
      };
      write("old");
      await pull(from, to, "first");
      write("new");
      await pull(from, to, "last");
      expect(fs.readFileSync(join(to.data, "f"), "utf8")).toBe("new");
    });

    it("holes stay holes, also those that are made between two passes", async () => {
      const [from, to] = [await make(), await make()];
      const addHole = (name: string): void => {
        fs.appendFileSync(join(from.data, name), "start");
        overwrite(
          join(from.data, name),
          fs.statSync(join(from.data, name)).size + 4e6,
          Buffer.from("end"),
        );
      };
      for (const name of ["early", "grown"]) addHole(name);
      await pull(from, to, "first");
      for (const name of ["grown", "late"]) addHole(name);
      await pull(from, to, "last");
      expect(described(to.data)).toEqual(described(from.data));
      for (const folder of [to.data, await snapshot(from, () => addHole("grown"))])
        expect(parseInt(execFileSync("du", ["-sk", folder]).toString())).toBeLessThan(1024);
    });

    it.each(Array.from({ length: someOf(15) }, (_, seed) => seed))(
      "a move and a snapshot of awkward files equal their source, seed %d",
      async (seed) => {
        const [from, to] = [await make(), await make()];
        const files = new AwkwardFiles(from.data, new SeededRandom(seed));
        files.change(20);
        await pull(from, to, "first");
        files.change(20);
        await pull(from, to, "last");
        expect(described(to.data)).toEqual(described(from.data));
        const taken = await snapshot(from, () => files.change(20));
        expect(described(taken)).toEqual(described(from.data));
      },
    );
  });

  it("a move and a snapshot fail if rsync ends with 0 and leaves other bytes", async () => {
    const [from, to] = [await make(), await make()];
    fs.writeFileSync(join(from.data, "f"), "right");
    const spoil = `for last; do :; done; [ "$1" = --server ] || printf wrong > "$last/f"`;
    standIn("rsync", `PATH='${usualPath}' rsync "$@" || exit; ${spoil}`);
    const said = 'the copy differs from its source (the checksum of "./f" is';
    await expect(pull(from, to, "last")).rejects.toThrow(said);
    await expect(snapshot(from, () => undefined)).rejects.toThrow(said);
    await expect(driver.mount(from.copy, "s")).rejects.toThrow("is missing");
  });

  it("a move goes on if rsync cannot verify its own update in place, as 3.2.3 cannot", async () => {
    const [from, to] = [await make(), await make()];
    fs.writeFileSync(join(from.data, "f"), "right");
    const refuse = `case "$*" in *--server*|*--whole-file*) ;; *) exit 23;; esac`;
    standIn("rsync", `${refuse}; PATH='${usualPath}' exec rsync "$@"`);
    await pull(from, to, "last");
    expect(described(to.data)).toEqual(described(from.data));
  });

  it("a first pass and a snapshot succeed while files come, go and change their kind", async () => {
    const [from, to] = [await make(), await make()];
    const churn = `until [ -e ../stop ]; do for n in 1 2 3 4 5 6; do
      mkdir d$n; echo $n > d$n/f; mv d$n e; rm -r e; ln -s x d$n; rm d$n; echo $n >> log; done; done`;
    const ended = once(spawn("sh", ["-c", churn], { cwd: from.data }), "exit");
    const stop = (): Promise<unknown> => {
      fs.writeFileSync(join(from.data, "../stop"), "");
      return ended;
    };
    try {
      await pull(from, to, "first");
      await driver.snapshot(from.copy, "s", (work) => stop().then(work));
    } finally {
      await stop();
    }
    expect(described(await driver.mount(from.copy, "s"))).toEqual(described(from.data));
  });

  it("a listing that is larger than the stream's buffers arrives whole", async () => {
    const [from, to] = [await make(), await make()];
    for (let number = 0; number < 2000; number++)
      fs.writeFileSync(join(from.data, `${number}`.padEnd(200, "x")), `${number}`);
    await pull(from, to, "last");
    expect(fs.readdirSync(to.data)).toHaveLength(2000);
  });

  it.each(["first", "last"] as const)("the %s pass says why its source fails", async (pass) => {
    const [from, to] = [await make(), await make()];
    fs.rmdirSync(from.data);
    await expect(pull(from, to, pass)).rejects.toThrow(/its data .* is missing/);
  });

  it("programs run on a node whose setpriv lacks --pdeathsig", async () => {
    standIn("setpriv", "echo unrecognized option >&2; exit 1");
    await jest.isolateModulesAsync(async () => {
      const { run } = jest.requireActual<typeof Program>("../../src/adapters/volumes/program");
      expect(await run(["echo", "ran"])).toBe("ran");
      await expect(run(["no-such-program"])).rejects.toThrow("the node has no 'no-such-program'");
    });
  });

  it.each([
    ["printf other > f", 'checksum of "./f"'],
    ["truncate -s 6 f", 'size of "./f"'],
    ["truncate -s 1M h; printf x >> h; truncate -s 3M h", 'checksum of "./h"'],
    ["chmod u+s f", 'mode of "./f"'],
    ["chmod 700 .", 'mode of "."'],
    ["rm z", 'the source has "./z" where the copy has nothing'],
    ["touch zz", 'the source has nothing where the copy has "./zz"'],
    ["rm z; mkfifo z", 'kind of "./z"'],
    ["rm g; cp f g", 'hard link of "./g"'],
    ["ln -sf \"$(printf 'caf\\350')\" l", 'link target of "./l"'],
    ["mv n* \"$(printf 'n\\350')\"", "where the copy has"],
  ])("the comparison notices: %s", async (change, said) => {
    const [from, to] = [await make(), await make()];
    const files = `printf first > f; ln f g; truncate -s 2M h; printf x >> h; truncate -s 3M h
      ln -s "$(printf 'caf\\351')" l; touch z "$(printf 'n\\351')"`;
    const compare = () =>
      firstDifference(new Tree(from.data).list(signal), new Tree(to.data).list(signal));
    for (const { data } of made) execFileSync("sh", ["-ec", files], { cwd: data });
    expect(await compare()).toBeUndefined();
    execFileSync("sh", ["-ec", change], { cwd: to.data });
    expect(await compare()).toContain(said);
  });
});

describeWith("root and loop devices", imageProbe, "an image", () => {
  const addFiles = ({ data }: Made, count: number): void => {
    for (let number = 0; number < count; number++) fs.writeFileSync(join(data, `${number}`), "");
  };

  it("an image without a free inode is full", async () => {
    const image = await make({ form: "image" });
    expect(await driver.shortage(image.copy)).toBeUndefined();
    expect(() => addFiles(image, 5000)).toThrow("ENOSPC");
    expect(await driver.shortage(image.copy)).toBe("inodes");
  });

  it("the first pass of a move refuses a target with too few inodes or too little room", async () => {
    const [many, large, to] = [await make(), await make(), await make({ form: "image" })];
    addFiles(many, 5000);
    fs.writeFileSync(join(large.data, "f"), Buffer.alloc(17 * mebibyte, 1));
    await expect(pull(many, to, "first")).rejects.toThrow("has 5001 files and folders, but");
    await expect(pull(large, to, "first")).rejects.toThrow("the data takes 18 MiB, but");
    expect(fs.readdirSync(to.data)).toEqual([]);
  });

  it("a full image moves into another of its size", async () => {
    const [from, to] = [await make({ form: "image" }), await make({ form: "image" })];
    const fill = (): void => {
      for (;;) fs.appendFileSync(join(from.data, "f"), Buffer.alloc(65_536, 1));
    };
    expect(fill).toThrow("ENOSPC");
    expect(await driver.shortage(from.copy)).toBe("bytes");
    await pull(from, to, "first");
    await pull(from, to, "last");
    expect(described(to.data)).toEqual(described(from.data));
  });

  it("a new volume belongs to its owner, and a move keeps that", async () => {
    const [from, to] = [await make({ form: "image", owner: "999:70" }), await make()];
    await pull(from, to, "last");
    expect(described(to.data)).toEqual(["", ". d 755 999:70 "]);
  });
});
