import { join } from "node:path";
import { systemClock } from "../../../agent/src/adapters/system/clock";
import { openDisk } from "../../../agent/src/adapters/disk/disk";
import { TlsHolder } from "../../../agent/src/adapters/tls/holder";
import { type Api, createApi } from "../../../agent/src/api/http/api";
import type { Control } from "../../../agent/src/ports/control";
import { SecretsHolder } from "../../../agent/src/runtime/secrets-holder";
import { knownPrincipals, samplePrincipal } from "../../../agent/test/fakes/principals";
import { silentLog as log } from "../../../agent/test/fakes/silent-log";
import { issueNodeCertificate } from "../../src/connection";
import type { JoinKey } from "../../src/resources/keys/join-key";
import { certificateRequest } from "../../src/resources/node/install/agent-config";

/** An agent's real API, TLS and secrets, without mesh and Consul. */
export class RotatingAgent {
  secrets: SecretsHolder | undefined;
  /** A step of this name fails. */
  failsAt: string | undefined;
  #api: Api | undefined;

  constructor(
    readonly name: string,
    readonly address: string,
    private readonly folder: string,
    private readonly control: () => Control,
  ) {}

  get copy(): string {
    return join(this.folder, this.name, "new-secrets.json");
  }

  /** Starts or restarts the agent with this key's configuration. */
  async start(key: JoinKey): Promise<void> {
    await this.stop();
    const { name, address, control } = this;
    const { authority, token, seed } = key;
    const pair = await issueNodeCertificate(
      authority,
      certificateRequest({ name, address, key }),
      new Date(),
    );
    const declared = { ca: authority.certificate, cert: pair.certificate, key: pair.privateKey };
    const disk = openDisk(join(this.folder, name));
    const tls = new TlsHolder(declared, disk, log);
    const secrets = new SecretsHolder(
      { disk, log, tls, consul: undefined },
      { token, seed, tls: declared },
    );
    const take = secrets.take.bind(secrets);
    secrets.take = (step) =>
      step.step === this.failsAt ? Promise.reject(new Error("full")) : take(step);
    this.secrets = secrets;
    const principals = knownPrincipals(samplePrincipal("root", { operate: ["/"] }));
    this.#api = createApi({
      clock: systemClock,
      control,
      token,
      tls,
      log,
      principals,
      frameworks: [],
      secrets,
    });
    await this.#api.listen(address, 7440);
  }

  async stop(): Promise<void> {
    await this.#api?.close();
  }
}
