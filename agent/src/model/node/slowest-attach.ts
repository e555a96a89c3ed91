/**
 * The time that a slow new master may need for each agent. It works on all handshakes in turn, so
 * hardly any ends early. If agents gave up before, they would waste that work. If the master did,
 * it would start their tasks again.
 */
export const slowestAttachMs = 30;
