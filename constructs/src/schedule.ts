import { Duration } from "./duration";
import { Op, Token } from "./engine";
import { isLate } from "./late";
import type { Written } from "./written";

/** When a job runs. The provider checks it in the plan. */
export class Schedule {
  private constructor(
    /** Cron fields, a name such as `@daily`, or an ISO 8601 repeat. */
    readonly text: string,
    /** IANA. undefined: UTC. */
    readonly timeZone: string | undefined,
  ) {}

  /**
   * @param fields minute, hour, day of the month, month and weekday, such as `0 2 * * 1-5`, or a
   * name such as `@daily`
   * @param timeZone an IANA name such as `Europe/Berlin`; by default UTC
   */
  static cron(fields: string, timeZone?: string): Schedule {
    return new Schedule(fields, timeZone);
  }

  /**
   * Once a day, also on the days when the clocks change.
   * @param time such as `02:00`
   * @param timeZone an IANA name such as `Europe/Berlin`; by default UTC
   * @throws Error if the time has another form, or is known only later
   */
  static daily(time: string, timeZone?: string): Schedule {
    const [, hour, minute] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(time) ?? [];
    if (hour === undefined || minute === undefined)
      throw new Error(
        isLate(time)
          ? "Schedule.daily: the time must be known now; use Schedule.cron with a late text"
          : `Schedule.daily("${time}"): the time must be hours and minutes, such as "02:00"`,
      );
    return new Schedule(`${Number(minute)} ${Number(hour)} * * *`, timeZone);
  }

  /**
   * At this distance from each other. The first run begins when the job is created, or when its
   * schedule changes.
   * @throws RangeError unless the distance is a whole number of seconds, 1 or more
   */
  static every<Text extends string>(distance: Written<Duration, Text>): Schedule {
    const ms = (
      typeof distance === "object"
        ? distance
        : Duration.from(distance, "Schedule.every: the distance")
    ).toMilliseconds();
    if (isLate(ms)) return new Schedule(`R//PT${Token.asString(Op.div(ms, 1000))}S`, undefined);
    if (ms === 0 || ms % 1000 !== 0)
      throw new RangeError(
        `Schedule.every: the distance is ${ms} ms, must be a whole number of seconds, 1 or more`,
      );
    return new Schedule(`R//PT${ms / 1000}S`, undefined);
  }

  /**
   * @param repeat ISO 8601: how often, from when, and at which distance, such as
   * `R/2026-01-01T02:00:00Z/PT24H`
   * @param timeZone an IANA name such as `Europe/Berlin`, for a start without an offset and for
   * periods of days; by default UTC
   */
  static repeat(repeat: string, timeZone?: string): Schedule {
    return new Schedule(repeat, timeZone);
  }
}
