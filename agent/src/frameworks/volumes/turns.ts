/**
 * A turn is the time from one replacement of a volume's data to the next. After a restore or its undo, a
 * log goes on under its old name with other commits, so only the turn keeps a replay from mixing them.
 */
import { freshMember, type Member, type OldCopy, type Volume } from "../../model/volume/record";
import type { FrameworkHost } from "../../ports/framework";
import { type Registry, withMember } from "./registry";

/** For the data that is being replaced. */
export function endedTurn({ clock }: FrameworkHost, { states }: Volume): OldCopy["ended"] {
  return { turn: states[0]?.turn ?? "", endMs: Math.round(clock.wallMs()) };
}

/** For member 0, when the volume gets other data, or data whose turn nobody knows. */
export function newTurn({ random }: FrameworkHost, { backup }: Volume): Partial<Member> {
  return { turn: random.hex(4), formerTurn: undefined, owesBackup: backup?.pointInTime };
}

export function inNewTurn(host: FrameworkHost, volume: Volume): Volume {
  const [first = freshMember] = volume.states;
  return withMember(volume, 0, { ...first, ...newTurn(host, volume) });
}

/** This member has got earlier data. If another one is ready, it catches up, and the turn goes on. */
export function withMemberSetBack(registry: Registry, volume: Volume, number: number): Volume {
  const catchesUp = volume.states.some((one, index) => index !== number && registry.isServed(one));
  return catchesUp ? volume : inNewTurn(registry.host, volume);
}

/** For the scripts that store a log. */
export function turnVariables({ states }: Volume): Record<string, string> {
  const { turn = "", formerTurn } = states[0] ?? {};
  return {
    COVEY_TURN: turn,
    ...(formerTurn && {
      COVEY_FORMER_TURN: formerTurn.turn,
      COVEY_FORMER_END: (formerTurn.endMs / 1000).toFixed(3),
    }),
  };
}
