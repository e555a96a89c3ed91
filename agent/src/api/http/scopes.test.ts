/** A principal with scopes, where the simulated cluster of `test/simulation/scopes` lacks a part. */
import { TestAuthority } from "../../../test/fakes/certificates";
import { FakeControl } from "../../../test/fakes/control";
import { digestOf } from "../../../test/fakes/memory-blobs";
import { knownPrincipals, samplePrincipal } from "../../../test/fakes/principals";
import { unchangedSecrets } from "../../../test/fakes/secrets";
import { silentLog } from "../../../test/fakes/silent-log";
import { systemClock } from "../../adapters/system/clock";
import { httpsExchange } from "../../client/https-exchange";
import { ApiClient, type SecretsStep, type ServiceInput } from "../../contract/index";
import { builtInFrameworks } from "../../frameworks/built-in";
import type { History } from "../../ports/history";
import { type Api, createApi } from "./api";
import { noHistory } from "./history-routes";

const address = "127.77.5.63";
const fake = new FakeControl();
let api: Api;
let preview: ApiClient;

beforeAll(async () => {
  const tls = await (await TestAuthority.make()).issue("n1", address);
  const limits = { scopes: ["pr-*"], domains: [], quota: {} };
  const services = ["prod-web", "pr-1-web"].map((service) => ({ service }));
  api = createApi({
    ...{ clock: systemClock, frameworks: builtInFrameworks, tls, log: silentLog },
    token: "the-token-of-this-test",
    control: () => fake.control(),
    principals: knownPrincipals(samplePrincipal("ci", { read: ["/"], launch: ["/"] }, { limits })),
    secrets: unchangedSecrets,
    history: {
      ...noHistory,
      requests: () => Promise.resolve({ services, silent: [] }),
      stats: () =>
        Promise.resolve(
          services.map(({ service }) => ({ task: `${service}.v1.a`, role: "services" })),
        ),
    } as unknown as History,
  });
  await api.listen(address, 0);
  const [endpoints, exchange] = [[`https://${address}:${api.port()}`], httpsExchange(tls.ca)];
  preview = new ApiClient({ endpoints, token: "token-of-ci", exchange, timeoutMs: 20_000 });
});
afterAll(async () => {
  preview.close();
  await api.close();
});

it("sees only the requests of its own services", async () => {
  expect((await preview.requests()).services).toEqual([{ service: "pr-1-web" }]);
});

it("sees only the use of its own tasks", async () => {
  expect(await preview.listStats({})).toEqual([{ task: "pr-1-web.v1.a" }]);
});

it("takes no step towards new secrets", async () => {
  await expect(preview.putSecrets({} as SecretsStep)).rejects.toThrow("may not replace");
});

it("uploads layers, which belong to no scope until an image names them", async () => {
  const layer = digestOf("layer");
  Object.assign(fake, { putPiece: () => Promise.resolve({ layer, offset: 1, isWhole: true }) });
  const sent = preview.putPiece(layer, { offset: 0, last: true }, new Uint8Array(1));
  expect(await sent).toMatchObject({ isWhole: true });
});

it.each<[Partial<ServiceInput>, boolean]>([
  [{ network: "cluster" }, true],
  [{ container: { network: "none" } }, true],
  [{ network: "bridge" }, false],
  [{ network: "cluster", isolated: false }, false],
])("in a cluster with a network may store a service with %j: %s", async (props, may) => {
  fake.declarations = () => ({
    principals: [],
    nodes: 1,
    things: () => [],
    hasNetwork: () => true,
  });
  const service = { name: "pr-1-web", scope: "pr-1", image: "web:1", ...props };
  const said = await preview.putService(service).then(() => "stored", String);
  expect(said).toContain(may ? "stored" : "with containers that are not isolated");
});
