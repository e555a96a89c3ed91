/** The settings of HTTPS and guards that a plan takes or refuses, and where their secrets go. */
import { createPrivateKey } from "node:crypto";
import { selfSigned } from "../../../scripts/self-signed";
import { readOwnCertificate } from "../../src/resources/load-balancer/own-certificates";
import { accessKey, Driver } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

const [own, other] = [selfSigned("shop.test"), selfSigned("other.test")];
const web = { port: 80, service: "web" };
const domains = ["shop.test"];

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  const key = accessKey([await cluster.listen()]);
  terraform = new Driver("covey_load_balancer", { accessKey: key });
  config = { name: "front", cluster: key, listeners: [web] };
});
afterEach(() => cluster.close());

test("keys and passwords are only in the service's secrets, and the next plan is empty", async () => {
  const rules = [{ path_prefix: "/admin", service: "web", users: { ops: "hunter22" } }];
  const wanted = {
    ...config,
    listeners: [{ ...web, rules, gzip: true, allow: ["10.0.0.1"] }],
    https: { domains, certificates: [own] },
  };
  expect(await terraform.validate(wanted)).toEqual([]);
  const made = await terraform.apply(wanted);
  expect(made.error).toBe("");
  const { provision, ...open } = cluster.puts[0] ?? {};
  expect(open).toMatchObject({ sharedPorts: [443, 80], certificate: { domains } });
  for (const secret of ["hunter22", "PRIVATE KEY"]) {
    expect(JSON.stringify(provision)).toContain(secret);
    expect(JSON.stringify([open, made.state?.["haproxy_config"]])).not.toContain(secret);
  }
  expect(await terraform.isSettled(wanted, await terraform.read(made))).toBe(true);
  await terraform.apply({ ...wanted, https: { domains, certificates: [other] } }, made);
  expect(await terraform.isSettled(wanted, await terraform.read(made))).toBe(false);
});

test("a listener on loopback keeps both of its ports there, and tells the firewall", async () => {
  const listeners = [
    { ...web, loopback: true },
    { ...web, port: 81 },
  ];
  const wanted = { ...config, address: "any", listeners, https: { certificates: [own] } };
  const made = await terraform.apply(wanted);
  const binds = JSON.stringify(made.state?.["haproxy_config"]).match(
    /(?<=bind )[\d.*]+:\d+(,\S+)?/g,
  );
  expect(binds).toEqual(["127.0.0.1:443", "127.0.0.1:80", "*:81,[::]:81", "*:81"]);
  expect(cluster.puts[0]).toMatchObject({ sharedPorts: [81, 443, 80] });
  expect(JSON.stringify(cluster.puts[0])).toMatch(/loopback_ports\W+443,80\]/);
  expect(await terraform.isSettled(wanted, await terraform.read(made))).toBe(true);
});

const locked = createPrivateKey(own.key).export({
  type: "pkcs8",
  format: "pem",
  cipher: "aes-128-cbc",
  passphrase: "secret",
});
const withOwn = (change: object): Model => ({ https: { certificates: [{ ...own, ...change }] } });

test.each<[string, Model]>([
  ["has no domains and no certificates", { https: {} }],
  ["there is no certificate", { listeners: [{ ...web, tls: true }] }],
  ["No listener has port 443 or 80", { https: { domains }, listeners: [{ ...web, port: 81 }] }],
  ["only on loopback", { https: { domains }, listeners: [{ ...web, loopback: true }] }],
  ["must differ", { https: { domains }, stats: { port: 443 } }],
  ["speaks plain HTTP", { https: { domains }, listeners: [{ ...web, mode: "tcp" }] }],
  ["set 'dns' for that zone", { https: { domains: ["*.shop.test"] } }],
  ["key does not belong", withOwn({ key: other.key })],
  ["key has a passphrase", withOwn({ key: locked })],
  ["key is damaged", withOwn({ key: own.key.slice(0, 100) })],
  ["not its name", withOwn({ certificate: "./shop.pem" })],
  ["is valid only until", withOwn(selfSigned("shop.test", 3))],
  ["has no requests", { listeners: [{ ...web, mode: "tcp", users: { ops: "hunter22" } }] }],
  ["without control characters", { listeners: [{ ...web, users: { ops: "hunter22\n" } }] }],
  ["is not an address or a network", { listeners: [{ ...web, allow: ["10.0.0.0/33"] }] }],
])("the plan says '%s', and shows no secret", async (expected, change) => {
  const wrong = { ...config, ...change };
  const said = JSON.stringify([
    await terraform.validate(wrong),
    (await terraform.plan(wrong)).diagnostics,
  ]);
  expect(said).toContain(expected);
  expect(said).not.toMatch(/hunter22|[A-Za-z0-9+/]{40}/);
});

test.each<[string, (text: string) => string]>([
  ["saved on Windows", (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
  ["indented", (text) => text.replaceAll(/^/gm, "    ")],
  ["in one line", (text) => text.replaceAll("\n", " ")],
  ["with escaped line ends", (text) => text.replaceAll("\n", "\\n")],
  ["in one file, the chain first", () => `Bag\n${other.certificate}${own.key}${own.certificate}`],
])("a certificate and its key may be %s", (_, saved) => {
  const chain = own.certificate + other.certificate;
  expect(readOwnCertificate({ certificate: saved(chain), key: saved(own.key) })).toMatchObject({
    pem: chain + own.key,
  });
});
