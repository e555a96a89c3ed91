/** The file of services that `covey scheduler` keeps running. */
import { createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import { decodeText, parseJson } from "../compat/import/read-file";
import { digestedText, serviceSchema, toServiceSpec } from "../contract/index";
import type { ServiceSpec } from "../model/service";
import type { Log } from "../ports/log";

export type Services = Readonly<Record<string, ServiceSpec>>;

export class ServicesFile {
  private bytes: Buffer = Buffer.alloc(0);

  constructor(
    private readonly file: string,
    private readonly token: string,
    private readonly log: Pick<Log, "warn">,
  ) {}

  /** Throws Error naming what is wrong. */
  read(bytes = readFileSync(this.file)): Services {
    this.bytes = bytes;
    return servicesIn(decodeText(bytes, this.file), this.file, this.token);
  }

  /** undefined: the file is as before. A file that cannot be read changes nothing. */
  changed(): Services | undefined {
    try {
      const bytes = readFileSync(this.file);
      return bytes.equals(this.bytes) ? undefined : this.read(bytes);
    } catch (error) {
      this.log.warn("the file cannot be read; the services stay as they are", {
        reason: String(error),
      });
      return undefined;
    }
  }
}

/**
 * Reads a list of services in the form that `PUT /v1/services/NAME` takes. Throws Error naming what
 * is wrong.
 */
function servicesIn(text: string, file: string, token: string): Services {
  const result = serviceSchema.array().safeParse(parseJson(text, file));
  if (!result.success) {
    const [issue] = result.error.issues;
    throw new Error(`${file}: ${issue?.path.map(String).join(".") ?? ""} ${issue?.message ?? ""}`);
  }
  const everywhere = result.data.find((service) => service.everywhere);
  if (everywhere)
    throw new Error(
      `${file}: service '${everywhere.name}' has 'everywhere', which only the master's own scheduler can do: put it with covey_service, or give it 'instances'`,
    );
  const scaled = result.data.find((service) => service.scale);
  if (scaled)
    throw new Error(
      `${file}: service '${scaled.name}' has 'scale', which only the master's own scheduler can do: put it with covey_service, or give it 'instances'`,
    );
  const open = result.data.find(
    ({ ports, publicSharedPorts }) => publicSharedPorts ?? ports.some((port) => port.public),
  );
  if (open)
    throw new Error(
      `${file}: service '${open.name}' has public ports, which only the master's own scheduler can open: put it with covey_service, or behind a load balancer`,
    );
  const specs = result.data.map((service) =>
    toServiceSpec(service, (what, value) =>
      createHmac("sha256", token)
        .update(digestedText(service.name, what, value))
        .digest("hex"),
    ),
  );
  return Object.fromEntries(specs.map((spec) => [spec.name, spec]));
}
