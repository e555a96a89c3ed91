import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { trustedBy } from "../../cli/agent-file";
import type { AgentConfig } from "../../contract/index";
import { dayMs } from "../../model/node/tls";
import type { TlsTexts } from "../../ports/tls";
import { issueNodeCertificate, makeAuthority } from "../../lib/x509/index";
import { TlsHolder } from "./holder";

const ours = makeAuthority("ours", new Date(0));
const next = makeAuthority("next", new Date(0));
let disk: MemoryDisk;
let declared: TlsTexts;

async function issued(day: number, by = ours, dnsNames = ["n1"]): Promise<TlsTexts> {
  const request = { commonName: "n1", dnsNames, ipAddresses: [] };
  const pair = await issueNodeCertificate(await by, request, new Date(day * dayMs));
  return { ca: (await by).certificate, cert: pair.certificate, key: pair.privateKey };
}

const start = (texts = declared) => new TlsHolder(texts, disk, silentLog);
const textsOf = ({ ca, cert, key }: TlsTexts) => ({ ca, cert, key });

beforeEach(async () => {
  disk = new MemoryDisk(new VirtualClock());
  declared = await issued(0);
});

test.each([
  ["the same certificate", () => Promise.resolve(declared), "renewed"],
  ["one that ends earlier", () => issued(100), "renewed"],
  ["one that ends later", () => issued(500), "deployed"],
  ["other names", () => issued(100, ours, ["n1", "server.dc1.consul"]), "deployed"],
  ["another authority", () => issued(100, next), "deployed"],
] as const)("chooses after a renewal and a deploy with %s", async (_name, deploy, winner) => {
  const both = { renewed: await issued(400), deployed: await deploy() };
  await start().set(both.renewed);
  expect(textsOf(start(both.deployed))).toEqual(both[winner]);
});

test("agent and command line trust two authorities until agent.json has the new one", async () => {
  const fresh = await issued(1, next);
  const during = { ...fresh, ca: declared.ca + fresh.ca };
  await start().set(during);
  const read = () => `${JSON.stringify(disk.read("tls"))}\nsha256:`;
  const ofCommandLine = (tls: TlsTexts) => trustedBy({ tls } as AgentConfig, read);
  expect([declared, fresh].map(ofCommandLine)).toEqual([during.ca, fresh.ca]);
  expect(textsOf(start(await issued(500)))).toEqual(during);
  expect([start(fresh).ca, disk.read("tls")]).toEqual([fresh.ca, null]);
});

test("changes nothing if the texts do not fit, an authority is dropped, or the disk is full", async () => {
  const [holder, renewed, foreign] = [start(), await issued(400), await issued(400, next)];
  await expect(holder.set({ cert: renewed.cert })).rejects.toThrow("does not belong");
  await expect(holder.set({ ...foreign, ca: declared.ca })).rejects.toThrow("no trusted authority");
  await expect(holder.set(foreign)).rejects.toThrow("drops no authority");
  disk.failing = true;
  await expect(holder.set(renewed)).rejects.toThrow();
  expect(textsOf(holder)).toEqual(declared);
});

test("reports a follower that fails, and still tells the others", async () => {
  const [holder, renewed, told] = [start(), await issued(400), jest.fn()];
  holder.follow(() => Promise.reject(new Error("no reload")));
  holder.follow(told);
  await expect(holder.set(renewed)).rejects.toThrow("no reload");
  expect([told.mock.calls.length, start().cert]).toEqual([1, renewed.cert]);
});

test("starts with agent.json if the stored file is damaged", () => {
  disk.write("tls", { ...declared, cert: "half", under: declared });
  expect(textsOf(start())).toEqual(declared);
});
