import { registryAuthOf } from "./registry-auth";
import { TaskRefused } from "../refusal";

const secret = (config: unknown) => ({
  type: "VALUE" as const,
  value: { data: Buffer.from(JSON.stringify(config)).toString("base64") },
});
const auth = Buffer.from("me:pass:word").toString("base64");

describe("the credentials of an image's registry", () => {
  it.each([
    ["reg.example:5000/app:1", { auths: { "reg.example:5000": { auth } } }],
    ["reg.example:5000/app:1", { auths: { "https://reg.example:5000/v2/": { auth } } }],
    ["reg.example/app", { "reg.example": { auth } }],
    ["app:1", { auths: { "https://index.docker.io/v1/": { auth } } }],
    ["team/app", { auths: { "docker.io": { username: "me", password: "pass:word" } } }],
  ])("of %s are found in %j", (image, config) => {
    const password = { value: "pass:word", digest: "none" };
    expect(registryAuthOf(secret(config), image)).toEqual({ username: "me", password });
  });

  it("are none where the file knows another registry alone", () => {
    const config = { auths: { "other.example": { auth } } };
    expect(registryAuthOf(secret(config), "reg.example/app")).toBeUndefined();
  });

  it.each([
    [{ type: "REFERENCE" as const, reference: {} }, "must be a secret of type VALUE"],
    [secret("s3cret"), "JSON with auths"],
    [{ value: { data: "s3cret" } }, "JSON with auths"],
    [secret({ auths: { "docker.io": { identitytoken: "s3cret" } } }), "must have auth, or"],
  ])("are refused as %j, and none of them is said", (config, why) => {
    const read = () => registryAuthOf(config, "app");
    expect(read).toThrow(TaskRefused);
    expect(read).toThrow(why);
    expect(read).not.toThrow(/s3cret/);
  });
});
