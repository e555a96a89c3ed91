import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { StoredState } from "./stored-state";

const wanted = { cluster: "prod", ca: "our\nauthority" };
let folder: string;

beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "covey-stored-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text, { mode: 0o700 });
  return join(folder, name);
}

function stateWith(host: string, ca = wanted.ca): string {
  const attributes = { id: "prod/a", address: "10.0.0.1", ssh: { host, port: 22, user: "root" } };
  const cluster = { type: "covey_cluster", instances: [{ attributes: { ca_certificate: ca } }] };
  return JSON.stringify({
    resources: [cluster, { type: "covey_node", instances: [{ attributes }] }],
  });
}

test("a local state is read again if Terraform was just writing it", async () => {
  const stored = new StoredState({ folder, file: write("terraform.tfstate", '{"reso') }, undefined);
  expect(await stored.hostsOf(wanted, true)).toEqual([]);
  write("terraform.tfstate", stateWith("own"));
  expect(await stored.hostsOf(wanted, true)).toMatchObject([{ host: "own" }]);
});

test("a cluster of another stack is found by its authority", async () => {
  write("terraform.a.tfstate", stateWith("namesake", "other"));
  write("terraform.b.tfstate", stateWith("ours"));
  const stored = new StoredState({ folder, file: write("terraform.c.tfstate", "{}") }, undefined);
  expect(await stored.hostsOf(wanted, true)).toMatchObject([{ host: "ours" }]);
});

test("a remote state is pulled once, and only if it is needed", async () => {
  write("terraform.json", stateWith("remote"));
  const program = write("terraform", '#!/bin/sh\necho "$@" >> "$0.calls"; cat "$0.json"\n');
  const stored = new StoredState({ folder, file: undefined }, program);
  expect(await stored.hostsOf(wanted, false)).toEqual([]);
  const found = await Promise.all([stored.hostsOf(wanted, true), stored.hostsOf(wanted, true)]);
  expect(found.flat()).toMatchObject([{ host: "remote" }, { host: "remote" }]);
  expect(readFileSync(`${program}.calls`, "utf8")).toBe("state pull\n");
});
