import type { SecretsStep } from "../contract/index";
import { errorMessage } from "../model/error-message";
import type { ConsulSecrets } from "../ports/consul-secrets";
import { ControlError } from "../ports/control";
import type { SecretsControl } from "../ports/control/secrets";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";
import type { TlsTexts } from "../ports/tls";

const file = "new-secrets";

type Step<Name> = Extract<SecretsStep, { step: Name }>;

/** A deploy that has lost the new secrets continues from a voter's copy of this file. */
interface Stored extends Omit<Step<"trust">, "step"> {
  readonly step: SecretsStep["step"];
  /** The certificate of the authority that these secrets replace. */
  readonly replaces: string;
}

export interface SecretsWorld {
  readonly disk: Disk;
  readonly log: Log;
  /** `set` resolves when all of the node's servers and clients follow the change. */
  readonly tls: { readonly ca: string; set(change: Partial<TlsTexts>): Promise<void> };
  /** undefined: this node runs no server of a managed Consul. */
  readonly consul: ConsulSecrets | undefined;
}

interface Configured {
  readonly token: string;
  readonly seed?: string | undefined;
  readonly tls: { readonly ca: string };
}

/**
 * Holds new secrets beside the configured ones, until a deploy restarts the agent with a
 * configuration that has only the new ones. That restart also ends all connections that the old
 * secrets have opened.
 */
export class SecretsHolder implements SecretsControl {
  private stored: Stored | undefined;

  constructor(
    private readonly world: SecretsWorld,
    private readonly config: Configured,
  ) {
    try {
      this.stored = world.disk.read(file) as Stored | undefined;
    } catch (error) {
      world.log.error("the new secrets on disk are unreadable: using the configured ones", {
        error: errorMessage(error),
      });
    }
  }

  token(): string {
    const { next } = this;
    return next?.step === "use" ? next.token : this.config.token;
  }

  nextToken(): string | undefined {
    return this.next?.token;
  }

  /** Digests are part of a service's version, so a new key would replace its containers. */
  digestKeyOf(given: string): string {
    const { token, seed = token } = this.config;
    return given === token || given === this.nextToken() ? seed : given;
  }

  view(): ReturnType<SecretsControl["view"]> {
    const { next, stored, config } = this;
    if (next?.step === "use") return { stage: "using", authority: next.authority.certificate };
    const authority = config.tls.ca;
    if (next) return { stage: "trusting", authority };
    const isOpen = stored?.token === config.token && stored.step !== "drop";
    return { stage: isOpen ? "restarted" : "settled", authority };
  }

  async take(step: SecretsStep): Promise<void> {
    const isConfigured = step.token === this.config.token;
    if (step.step === "drop") {
      if (!isConfigured) throw conflict("has not restarted with these secrets");
      return this.drop();
    }
    if (isConfigured) return;
    return step.step === "trust" ? this.trust(step) : this.use(step);
  }

  private get next(): Stored | undefined {
    return this.stored?.replaces === this.config.tls.ca ? this.stored : undefined;
  }

  /** Secrets that were only trusted give way, because nothing depends on them. */
  private async trust(step: Step<"trust">): Promise<void> {
    if (this.next?.step === "use") {
      if (this.next.token !== step.token) throw conflict("already uses other new secrets");
      return;
    }
    const { tls } = this.world;
    const { certificate } = step.authority;
    const ca = tls.ca.includes(certificate) ? tls.ca : `${tls.ca.trim()}\n${certificate}`;
    await tls.set({ ca }).catch(failed);
    this.store({ ...step, replaces: this.config.tls.ca });
  }

  private async use(step: Step<"use">): Promise<void> {
    const { next } = this;
    if (next?.token !== step.token) throw conflict("does not trust these secrets yet");
    // Stored first, so that no later deploy can abandon secrets that are partly in use.
    this.store({ ...next, step: "use" });
    const { certificate: cert, privateKey: key } = step;
    await this.world.tls.set({ cert, key }).catch(failed);
    await this.world.consul?.add(step.token, step.consulGossipKey).catch(failed);
  }

  private async drop(): Promise<void> {
    await this.world.consul?.dropOthers().catch(failed);
    if (this.stored?.token === this.config.token) this.store({ ...this.stored, step: "drop" });
  }

  private store(stored: Stored): void {
    this.world.disk.write(file, stored);
    this.stored = stored;
    this.world.log.info("took a step towards new secrets", { step: stored.step });
  }
}

function conflict(what: string): ControlError {
  return new ControlError(
    "conflict",
    `this agent ${what}: let only one deploy at a time replace the cluster's secrets, and repeat the one that began`,
  );
}

/** The usual cause is a Consul that restarts, so the fault is one that clients retry. */
function failed(cause: unknown): never {
  const message = `the node's secrets cannot be changed: ${errorMessage(cause)}`;
  throw new ControlError("store-unavailable", message, { cause });
}
