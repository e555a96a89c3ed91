/** The name of the file in DATA_DIR/state. */
export const storedTlsName = "tls";

/** What replaced the `tls` of agent.json while an agent ran. PEM. */
export interface StoredTls {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /** The values in agent.json at that time. */
  readonly under: { readonly ca: string; readonly cert: string };
}

/** The stored value counts only while agent.json has the authority under which it was stored. */
export function storedUnder(declaredCa: string, value: unknown): StoredTls | undefined {
  const stored = value as Partial<StoredTls> | null | undefined;
  return stored?.under?.ca === declaredCa ? (stored as StoredTls) : undefined;
}

export function certificatesIn(bundle: string): string[] {
  return bundle.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
}

export const dayMs = 86_400_000;
export const nodeCertificateDays = 730;

/** When a node's certificate ends, and when the authority that signed it does. Calendar time. */
export interface CertificateEnds {
  readonly nodeMs: number;
  readonly authorityMs: number;
}
