import type { FenceSettings } from "../model/fence";

export interface CloudServer {
  /** The cloud's own word, for messages. */
  readonly state: string;
  /** It exists, and runs nothing. A server that is still stopping is not off. */
  readonly isOff: boolean;
  /** Its IPv4 addresses, private and public. */
  readonly addresses: readonly string[];
}

/**
 * The servers of one account. Each call rejects with the cloud's reason. It also rejects for an unknown
 * id, because a token of another account knows no server either.
 */
export interface Cloud {
  find(id: string): Promise<CloudServer>;
  /** Cuts the power. The server may run on for some time. */
  powerOff(id: string): Promise<void>;
  /** Rejects if the cloud says that `powerOff` would be refused. It changes nothing. */
  tryPowerOff(id: string): Promise<void>;
}

export type OpenCloud = (settings: FenceSettings) => Cloud;
