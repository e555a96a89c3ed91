import { noDigest, readProvision } from "../model/task/provision";
import type { Provision, provisionInputFields } from "../model/task/provision";
import { provisionLimits } from "../model/task/limits";
import type { ParsedOf } from "./from-definition";
import type { RuleProblem } from "./rule";
import { secretPurpose } from "./secret-digest";
import type { DigestOf } from "./secret-digest";

type Input = ParsedOf<typeof provisionInputFields>;

const encoder = new TextEncoder();

const base64Text = /^[A-Za-z0-9+/]*={0,2}$/;

export function provisionProblems(provision: Input | undefined): RuleProblem[] {
  const { secrets = {}, files = [] } = provision ?? {};
  const wrong = files.findIndex(
    ({ text, base64 }) => base64 && (text.length % 4 !== 0 || !base64Text.test(text)),
  );
  if (wrong !== -1) {
    const message = "must be Base64 without line breaks, because base64 is set";
    return [{ path: ["files", wrong, "text"], message }];
  }
  const sum = [
    ...Object.values(secrets).map((value) => encoder.encode(value)),
    ...files.map(({ text, base64 }) => (base64 ? atob(text) : encoder.encode(text))),
  ].reduce((all, { length }) => all + length, 0);
  if (sum <= provisionLimits.secretsAndFilesBytes) return [];
  const [name, others] = files.length > 0 ? ["files", "secrets"] : ["secrets", "files"];
  const message = `must be at most ${provisionLimits.secretsAndFilesBytes} bytes together with the ${others}, but they have ${sum}: put what is larger into the image, an artifact or a volume`;
  return [{ path: [name], message }];
}

/**
 * The provision as it is stored. Fields without an effect are left out, so that services of earlier
 * versions keep their version.
 */
export function toProvision(input: Input | undefined, digestOf: DigestOf): Provision | undefined {
  const { registryAuth, secrets = {}, secretEnv = [], artifacts = [], ...same } = input ?? {};
  const withDigest = (what: string, value: string): { value: string; digest: string } => ({
    value,
    digest: digestOf(what, value),
  });
  return readProvision({
    ...same,
    registryAuth: registryAuth && {
      username: registryAuth.username,
      password: withDigest(secretPurpose.registryPassword, registryAuth.password),
    },
    secrets: Object.entries(secrets)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, value]) => ({ name, ...withDigest(secretPurpose.secret(name), value) })),
    secretEnv,
    artifacts: artifacts.map((one) =>
      one.sha256 === noDigest ? { ...one, sha256: "", key: digestOf("artifact", one.url) } : one,
    ),
  });
}
