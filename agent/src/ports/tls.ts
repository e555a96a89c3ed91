/** PEM. */
export interface TlsTexts {
  /** The trusted authorities: one, or several while the cluster changes its authority. */
  readonly ca: string;
  /** Its common name is the node's name. */
  readonly cert: string;
  readonly key: string;
}

/** The texts change while the agent runs, so read them for each connection and keep no copy. */
export interface Tls extends TlsTexts {
  /**
   * Calls `changed` after each change, until the returned function is called. Missing if the texts
   * never change.
   */
  follow?(changed: () => void | Promise<void>): () => void;
}
