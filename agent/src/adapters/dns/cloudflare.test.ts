import { fencesMasters, fillers, keepsTheContract, set } from "../../../test/dns/zone-contract";
import { StrictCloudflare } from "../../../test/fakes/strict-cloudflare";
import { CloudflareZone } from "./cloudflare";

const api = new StrictCloudflare();
let origin: string;
const open = (zone = "example.test", token = api.token) =>
  new CloudflareZone({ provider: "cloudflare", zone, ttlSeconds: 60 }, token, origin);

beforeAll(async () => {
  origin = await api.start();
  for (let n = 0; n < fillers; n++)
    api.add({ name: `filler-${n}.example.test`, type: "A", content: "192.0.2.1" });
});
afterAll(() => api.stop());

keepsTheContract(open);
fencesMasters(open);

it("keeps the proxy that a person has switched on, also for a new address", async () => {
  const name = "proxied.example.test";
  api.add({ name, type: "A", content: "203.0.113.1", ttl: 1, proxied: true });
  const zone = open();
  const before = (await zone.read()).find((one) => one.name === name)!;
  await zone.change([{ before, after: { ...before, values: ["203.0.113.2"] } }]);
  expect(api.records.filter((one) => one.name === name)).toMatchObject([
    { content: "203.0.113.2", proxied: true },
  ]);
});

it("tells a refused record from a wrong token, a wrong zone and the limit of requests", async () => {
  api.add({ name: "www.example.test", type: "CNAME", content: "example.test" });
  const change = [{ before: undefined, after: set("www", "A", "203.0.113.1") }];
  await expect(open().change(change)).rejects.toMatchObject({ isRefusal: true });
  await expect(open(undefined, "wrong").change(change)).rejects.toMatchObject({
    message: "Cloudflare answers 403: Authentication error (10000)",
    isRefusal: false,
  });
  await expect(open("other.test").read()).rejects.toThrow("no zone other.test");
  api.isBlocked = true;
  await expect(open().read()).rejects.toMatchObject({ isRefusal: false, retryAfterMs: 120_000 });
});
