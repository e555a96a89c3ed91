import { issueNodeCertificate, makeAuthority, type KeyPair } from "../../src/lib/x509/index";

/**
 * A cluster's CA and its certificates, made exactly as the provider makes them for a real cluster.
 */
export class TestAuthority {
  readonly #pair: KeyPair;

  private constructor(pair: KeyPair) {
    this.#pair = pair;
  }

  static async make(name = "covey-test"): Promise<TestAuthority> {
    return new TestAuthority(await makeAuthority(name, new Date()));
  }

  get ca(): string {
    return this.#pair.certificate;
  }

  /** The value of `tls` in an agent's configuration. */
  async issue(
    node: string,
    address: string,
    ...names: readonly string[]
  ): Promise<{ ca: string; cert: string; key: string }> {
    const request = { commonName: node, dnsNames: [node, ...names], ipAddresses: [address] };
    const issued = await issueNodeCertificate(this.#pair, request, new Date());
    return { ca: this.ca, cert: issued.certificate, key: issued.privateKey };
  }
}
