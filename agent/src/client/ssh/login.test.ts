import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { loginOf } from "./login";

const { privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  privateKeyEncoding: { type: "pkcs1", format: "pem" },
  publicKeyEncoding: { type: "pkcs1", format: "pem" },
});
const endpoint = { host: "h", port: 22, user: "root" };

describe("a private key as people give it", () => {
  it.each([
    ["as its file has it", privateKey],
    ["without its last end of line", privateKey.trimEnd()],
    ["with empty lines around it", `\n\n${privateKey}\n\n`],
    ["indented, as within a program", privateKey.replaceAll(/^/gm, "    ")],
    ["in PKCS #8", createPrivateKey(privateKey).export({ type: "pkcs8", format: "pem" })],
    ["as Windows saves it", privateKey.replaceAll("\n", "\r\n")],
    ["in one line, as in a variable of a pipeline", privateKey.replaceAll("\n", "\\n")],
  ])("%s", async (_, text) => {
    const {
      keys: [login],
    } = await loginOf({ ...endpoint, privateKey: text });
    expect(login?.type === "publickey" && login.key.replaceAll("\r", "")).toBe(privateKey);
  });

  it("is refused without a word of it where it is none", async () => {
    const refused = loginOf({ ...endpoint, privateKey: "my-password" });
    await expect(refused).rejects.toThrow(
      /^(?!.*my-password).*private_key cannot be used as a private key/,
    );
  });
});
