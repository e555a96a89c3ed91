import { execFileSync } from "node:child_process";

/** A new certificate for tests and benches, which signs itself, and its key. Both are PEM. */
export function selfSigned(host: string, days = 90): { certificate: string; key: string } {
  const both = execFileSync(
    "openssl",
    [
      ...["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"],
      ...["-keyout", "-", "-days", String(days), "-subj", `/CN=${host}`],
      ...["-addext", `subjectAltName=DNS:${host}`],
    ],
    { encoding: "utf8", stdio: "pipe" },
  );
  const [key = "", certificate = ""] = both.split(/(?=-----BEGIN CERTIFICATE)/);
  return { certificate, key };
}
