import { digestOf } from "../../../test/fakes/memory-blobs";
import { sampleConfig, sampleLayer } from "../../../test/samples/images";
import { assemble, readConfigs } from "./manifests";

const layer = digestOf(sampleLayer("base"));
const good = { os: "linux", architecture: "amd64", rootfs: { diff_ids: [layer] } };
const withLayers = (layers: unknown) => JSON.stringify({ ...good, rootfs: { diff_ids: layers } });

describe("a configuration is refused", () => {
  const [platform, layers] = ["for a platform as Docker names it", "with 1 to 128 layers"];
  it.each([
    ["that is no JSON", "{", platform],
    ["that is null", "null", platform],
    ["that is a number", "7", platform],
    ["for Windows", JSON.stringify({ ...good, os: "windows" }), platform],
    ["without a processor", JSON.stringify({ ...good, architecture: undefined }), platform],
    ["whose system is no text", JSON.stringify({ ...good, os: { toString: 1 } }), platform],
    ["without a file system", JSON.stringify({ ...good, rootfs: null }), layers],
    ["without layers", withLayers([]), layers],
    ["whose layers are no list", withLayers(layer), layers],
    ["with a short digest", withLayers(["sha256:abc"]), layers],
    ["with too many layers", withLayers(Array(129).fill(layer)), layers],
  ])("%s", (_what, text, rule) => {
    const message = `configs[1] must be an image's configuration ${rule}`;
    expect(() => readConfigs([sampleConfig(["base"], "arm64"), text])).toThrow(message);
  });

  it("that is the second for its platform", () => {
    const configs = [sampleConfig(["a"]), sampleConfig(["a"], "arm64"), sampleConfig(["b"])];
    expect(() => readConfigs(configs)).toThrow("configs has two for linux/amd64");
  });
});

describe("the documents of an image", () => {
  const blob = { digest: digestOf("packed"), bytes: 6 };
  const arm = JSON.stringify({ ...good, architecture: "arm", variant: "v7" }, null, 1);
  const twice = withLayers([layer, layer]);

  async function assembled(configs: readonly string[]) {
    const texts = new Map<string, string>();
    const image = await assemble(readConfigs(configs), new Map([[layer, blob]]), (text) => {
      texts.set(digestOf(text), text);
      return Promise.resolve({ digest: digestOf(text), bytes: text.length });
    });
    return { image, texts, json: (digest = ""): unknown => JSON.parse(texts.get(digest) ?? "") };
  }

  it("lead from the index to each platform's unchanged configuration and its layers", async () => {
    const { image, texts, json } = await assembled([arm, twice]);
    const { manifests } = json(image.digest) as { manifests: { digest: string }[] };
    expect(manifests).toMatchObject([
      { platform: { os: "linux", architecture: "amd64" } },
      { platform: { os: "linux", architecture: "arm", variant: "v7" } },
    ]);
    const packed = { digest: blob.digest, size: 6 };
    expect(manifests.map(({ digest }) => json(digest))).toMatchObject([
      { schemaVersion: 2, config: { digest: digestOf(twice) }, layers: [packed, packed] },
      { schemaVersion: 2, config: { digest: digestOf(arm), size: arm.length }, layers: [packed] },
    ]);
    expect(image.blobs.map(({ digest }) => digest)).toEqual([...texts.keys(), blob.digest]);
  });

  it("do not depend on the order of the platforms", async () => {
    expect((await assembled([arm, twice])).image).toEqual((await assembled([twice, arm])).image);
  });
});
