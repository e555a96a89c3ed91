import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { systemClock } from "../../adapters/system/clock";
import { TestAuthority } from "../../../test/fakes/certificates";
import { FakeControl } from "../../../test/fakes/control";
import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog as log } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { TlsHolder } from "../../adapters/tls/holder";
import { ownCertificate } from "../../adapters/tls/own-certificate";
import { signer } from "../../adapters/tls/signer";
import { dayMs } from "../../model/node/tls";
import type { SignRenewal } from "../../ports/renewal";
import type { TlsTexts } from "../../ports/tls";
import { issueNodeCertificate, makeAuthority, renewNodeCertificate } from "../../lib/x509/index";
import { type Api, createApi } from "./api";
import { askForRenewal } from "./renewal-route";

const address = "127.77.5.165";
const token = "the-token-of-this-test";
const authority = makeAuthority("ours", new Date(Date.now() - 1000 * dayMs));
const clock = new VirtualClock();
let api: Api;
let sign: SignRenewal;
let ended: TlsTexts;

async function issued(name: string, daysAgo: number): Promise<TlsTexts> {
  const request = { commonName: name, dnsNames: [name, "localhost"], ipAddresses: [address] };
  const pair = await issueNodeCertificate(
    await authority,
    request,
    new Date(Date.now() - daysAgo * dayMs),
  );
  return { ca: (await authority).certificate, cert: pair.certificate, key: pair.privateKey };
}

const keyOn = (namedCurve: string) =>
  generateKeyPairSync("ec", { namedCurve }).publicKey.export({ type: "spki", format: "pem" });
const ask = (tls: TlsTexts, publicKey = keyOn("P-256"), shown = token) =>
  askForRenewal(`https://${address}:${api.port()}`, { tls, token: shown }, publicKey);

function node() {
  const tls = new TlsHolder(ended, new MemoryDisk(clock), log);
  return { tls, own: ownCertificate(tls, (_host, publicKey) => ask(tls, publicKey)) };
}

beforeAll(async () => {
  const fake = new FakeControl();
  ended = await issued("n2", 900);
  sign = signer(await authority, { clock, log, issue: renewNodeCertificate });
  api = createApi({
    clock: systemClock,
    control: () => fake.control(),
    frameworks: [],
    token,
    tls: await issued("n1", 0),
    log,
    sign,
  });
  await api.listen(address, 0);
});
beforeEach(() => clock.setWallMs(Date.now()));
afterAll(() => api.close());

test("a certificate that has ended is renewed with a new key, the same names and the same start", async () => {
  const { tls, own } = node();
  await (await own.renewAt(address)).use();
  const { subject, subjectAltName, validFrom, keyUsage } = new X509Certificate(ended.cert);
  expect(new X509Certificate(tls.cert)).toMatchObject({
    subject,
    subjectAltName,
    validFrom,
    keyUsage,
    ca: false,
  });
  expect(tls.key).not.toBe(ended.key);
  expect((own.ends().nodeMs - Date.now()) / dayMs).toBeCloseTo(730);
});

test("a renewal does not replace a certificate that came while it was signed", async () => {
  const { tls, own } = node();
  const [renewed, deployed] = [await own.renewAt(address), await issued("n2", 1)];
  await tls.set(deployed);
  await renewed.use();
  expect(tls.cert).toBe(deployed.cert);
});

test("needs both the token and a node's certificate of this authority", async () => {
  const foreign = await (await TestAuthority.make("ours")).issue("n2", address);
  await expect(ask(ended, undefined, "another-token")).rejects.toThrow(/token/);
  await expect(ask({ ...ended, cert: "", key: "" })).rejects.toThrow("present certificate");
  await expect(ask({ ...foreign, ca: ended.ca })).rejects.toThrow("this voter's authority");
});

test("signs only a key on P-256", async () => {
  for (const key of ["", "a key", keyOn("P-384")])
    await expect(ask(ended, key)).rejects.toThrow("P-256");
});

test.each(["1970", "2199"])("a voter whose clock says %s does not sign", async (year) => {
  clock.setWallMs(Date.parse(year));
  await expect(ask(ended)).rejects.toThrow(`clock says ${year}`);
});

test("of a hundred nodes at once, eight wait and the others must ask again", async () => {
  const request = { certificate: ended.cert, publicKey: keyOn("P-256") };
  const all = await Promise.allSettled(Array.from({ length: 100 }, () => sign(request)));
  expect(all.filter(({ status }) => status === "fulfilled")).toHaveLength(8);
  expect(await sign(request)).toContain("BEGIN CERTIFICATE");
});
