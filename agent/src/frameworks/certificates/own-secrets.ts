import { authorityOf, certificateSecrets as names, type ServiceSpec } from "../../model/service";
import type { SecretFile } from "../../model/task/provision";

/** A definition, or what users see of it. */
interface Equipped extends Pick<ServiceSpec, "certificate" | "servesDomains"> {
  readonly provision?:
    { readonly secrets?: readonly Pick<SecretFile, "name" | "digest">[] | undefined } | undefined;
}

/** The secrets that a service needs for its certificate. */
export interface Equipment {
  readonly thumbprint: string;
  /** undefined: none has been issued. */
  readonly issued: Pick<SecretFile, "value" | "digest"> | undefined;
}

/** The secret for a certificate that was issued. */
export function secretOf(issued: {
  readonly chain: string;
  readonly key: string;
  readonly fingerprint: string;
}): NonNullable<Equipment["issued"]> {
  const { chain, key, fingerprint } = issued;
  return { value: `${chain.trimEnd()}\n${key.trimEnd()}\n`, digest: fingerprint };
}

/** The certificate that the cluster has given to a stored service. */
export function secretIn(spec: ServiceSpec | undefined): Equipment["issued"] {
  const secrets = spec?.certificate && spec.provision?.secrets;
  return secrets?.find(({ name }) => name === names.certificate);
}

/** Whatever the definition has under the names of these secrets is replaced. */
export function withOwn(spec: ServiceSpec, { thumbprint, issued }: Equipment): ServiceSpec {
  const bare = withoutOwn(spec);
  const own: SecretFile[] = [{ name: names.thumbprint, value: thumbprint, digest: thumbprint }];
  if (issued) own.push({ name: names.certificate, ...issued });
  const secrets = [...(bare.provision?.secrets ?? []), ...own];
  secrets.sort((a, b) => (a.name < b.name ? -1 : 1));
  return { ...bare, provision: { ...bare.provision, secrets } };
}

/** Without the cluster's own secrets: what users see. */
export function withoutOwn<T extends Equipped>(spec: T): T {
  const { provision } = spec;
  if (!authorityOf(spec) || !provision?.secrets) return spec;
  const own: readonly string[] = Object.values(names);
  const secrets = provision.secrets.filter(({ name }) => !own.includes(name));
  const { secrets: _, ...others } = provision;
  const left = secrets.length > 0 ? { ...others, secrets } : others;
  return { ...spec, provision: Object.keys(left).length > 0 ? left : undefined };
}

/** Tells apart what services were equipped with, by public data. */
export function equipmentOf({ provision }: Equipped): string {
  const digestOf = (wanted: string): string =>
    provision?.secrets?.find(({ name }) => name === wanted)?.digest ?? "";
  return textOf(digestOf(names.thumbprint), digestOf(names.certificate));
}

export function equipmentText({ thumbprint, issued }: Equipment): string {
  return textOf(thumbprint, issued?.digest ?? "");
}

function textOf(thumbprint: string, fingerprint: string): string {
  return `${thumbprint} ${fingerprint}`;
}
