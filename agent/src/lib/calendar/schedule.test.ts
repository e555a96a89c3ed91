import { next, nextTimes, scheduleProblem } from "./schedule";
import { formatTime } from "./time";

/** The first times after this one, in UTC. */
function times(schedule: string, timeZone: string, after: string, count = 3): string[] {
  return nextTimes({ schedule, timeZone }, Date.parse(after), count).map(formatTime);
}

const problemOf = (schedule: string, timeZone?: string) => {
  const problem = scheduleProblem({ schedule, timeZone });
  return problem && `${problem.field} ${problem.message}`;
};

describe("a fixed local time", () => {
  it("runs at the first valid moment after the gap of spring, then at its own time again", () => {
    expect(times("30 2 * * *", "Europe/Berlin", "2026-03-28T00:00:00Z")).toEqual([
      "2026-03-28T01:30:00Z",
      "2026-03-29T01:00:00Z",
      "2026-03-30T00:30:00Z",
    ]);
  });

  it("runs in the first of two hours with the same name, and only there", () => {
    expect(times("30 2 * * *", "Europe/Berlin", "2026-10-24T12:00:00Z", 2)).toEqual([
      "2026-10-25T00:30:00Z",
      "2026-10-26T01:30:00Z",
    ]);
    expect(times("30 2 * * *", "Europe/Berlin", "2026-10-25T01:10:00Z", 1)).toEqual([
      "2026-10-26T01:30:00Z",
    ]);
  });

  it("runs each day where the gap ends at midnight", () => {
    expect(times("30 23 * * *", "America/Nuuk", "2026-03-28T12:00:00Z", 2)).toEqual([
      "2026-03-29T01:00:00Z",
      "2026-03-30T00:30:00Z",
    ]);
    expect(times("@daily", "Asia/Beirut", "2026-03-28T12:00:00Z", 2)).toEqual([
      "2026-03-28T22:00:00Z",
      "2026-03-29T21:00:00Z",
    ]);
  });

  it("runs once for all its times in one gap", () => {
    expect(times("0,30 2 * * *", "Europe/Berlin", "2026-03-29T00:00:00Z", 2)).toEqual([
      "2026-03-29T01:00:00Z",
      "2026-03-30T00:00:00Z",
    ]);
    expect(times("0 */2 * * *", "Europe/Berlin", "2026-03-28T22:59:59Z", 3)).toEqual([
      "2026-03-28T23:00:00Z",
      "2026-03-29T01:00:00Z",
      "2026-03-29T02:00:00Z",
    ]);
  });

  it("follows shifts of half an hour", () => {
    expect(times("15 2 * * *", "Australia/Lord_Howe", "2026-10-03T12:00:00Z", 2)).toEqual([
      "2026-10-03T15:30:00Z",
      "2026-10-04T15:15:00Z",
    ]);
  });
});

describe("an interval", () => {
  it("follows real time through the repeated hour and over the gap", () => {
    for (const after of ["2026-10-24T23:50:00Z", "2026-03-29T00:20:00Z"]) {
      const found = nextTimes(
        { schedule: "*/15 * * * *", timeZone: "Europe/Berlin" },
        Date.parse(after),
        12,
      );
      const pauses = found.slice(1).map((time, index) => time - (found[index] ?? 0));
      expect(new Set(pauses)).toEqual(new Set([15 * 60_000]));
    }
  });

  it("takes seconds as the first of six fields", () => {
    expect(times("*/20 * * * * *", "UTC", "2026-01-01T00:00:00.5Z")).toEqual([
      "2026-01-01T00:00:20Z",
      "2026-01-01T00:00:40Z",
      "2026-01-01T00:01:00Z",
    ]);
  });
});

describe("days and months", () => {
  it.each([
    ["0 0 1 * MON", "either of the two", ["01-05", "01-12", "01-19"]],
    ["0 0 */2 * MON", "both, as one of the two has a star", ["01-05", "01-19", "02-09"]],
    ["0 0 29 2 *", "leap days", ["02-29", "02-29"]],
    ["0 0 L * *", "the last day", ["01-31", "02-28", "03-31"]],
    ["@monthly", "a name", ["02-01", "03-01", "04-01"]],
  ])("takes %s for %s", (schedule, _, days) => {
    const found = times(schedule, "UTC", "2026-01-01T00:00:00Z", days.length);
    expect(found.map((time) => time.slice(5, 10))).toEqual(days);
  });
});

describe("an ISO 8601 repeat", () => {
  it("counts real time or, from a day on, days of the zone", () => {
    const after = "2026-03-28T12:00:00Z";
    expect(times("R/2026-01-01T02:30:00/PT24H", "Europe/Berlin", after, 2)).toEqual([
      "2026-03-29T01:30:00Z",
      "2026-03-30T01:30:00Z",
    ]);
    expect(times("R/2026-01-01T02:30:00/P1D", "Europe/Berlin", after, 2)).toEqual([
      "2026-03-29T01:00:00Z",
      "2026-03-30T00:30:00Z",
    ]);
  });

  it("returns to the 31st after a shorter month", () => {
    expect(times("R/2026-01-31T00:00:00Z/P1M", "UTC", "2026-01-31T00:00:00Z")).toEqual([
      "2026-02-28T00:00:00Z",
      "2026-03-31T00:00:00Z",
      "2026-04-30T00:00:00Z",
    ]);
  });

  it("adds all parts of a period", () => {
    expect(times("R/2026-01-01T00:00:00+01:00/P1Y1M1W1DT1H1M1S", "UTC", "2020-01-01Z", 2)).toEqual([
      "2025-12-31T23:00:00Z",
      "2027-02-09T00:01:01Z",
    ]);
  });

  it("runs as often as it says", () => {
    expect(times("R2/2026-01-01T00:00:00Z/PT1H", "UTC", "2025-12-31T23:59:59Z", 9)).toEqual([
      "2026-01-01T00:00:00Z",
      "2026-01-01T01:00:00Z",
    ]);
  });

  it("begins when it was set if it has no start", () => {
    const sinceMs = Date.parse("2026-01-01T12:34:56.789Z");
    const once = { schedule: "R2//PT1H", sinceMs };
    expect(nextTimes(once, sinceMs, 9).map(formatTime)).toEqual([
      "2026-01-01T12:34:57Z",
      "2026-01-01T13:34:57Z",
    ]);
    expect(next(once, sinceMs + 86_400_000)).toBeUndefined();
    expect(times("R//PT1H", "UTC", "2026-01-01T00:00:00Z", 1)).toEqual(["2026-01-01T01:00:00Z"]);
  });
});

describe("a problem", () => {
  it.each([
    ["0 25 * * *", "schedule has '25' for the hour: use 0 to 23"],
    ["0 0 * * MUN", "schedule has 'MUN' for the weekday: use 0 to 7, or SUN to SAT"],
    ["5/15 * * * *", "schedule has '5/15' for the minute: write the step as '5-59/15'"],
    [
      "0 2 * * * root",
      "schedule has 'root' for the weekday: use 0 to 7, or SUN to SAT. The first of six fields is the second",
    ],
    [
      "0 2 * *",
      "schedule is '0 2 * *', but must have five fields: minute, hour, day of the month, month and weekday, such as '0 2 * * *'",
    ],
    [
      "0 2 * * * /bin/backup --all",
      "schedule is '0 2 * * * /bin/backup --all', but must have five fields: minute, hour, day of the month, month and weekday, such as '0 2 * * *'. It takes no command",
    ],
    [
      "0 0 30 2 *",
      "schedule is '0 0 30 2 *', which never comes: no month that it names has such a day",
    ],
    ...[
      [
        "*/90 * * * *",
        "'*/90' for the minute: a step cannot go beyond its field, so write the schedule as 'R//PT90M'",
      ],
      ["0 22-2 * * *", "'22-2' for the hour: a range cannot wrap around, so write '22-23,0-2'"],
      ["0 9,23-1 * * *", "'9,23-1' for the hour: a range cannot wrap around, so write '23,0-1'"],
      [
        "0 0 * * FRI-MON",
        "'FRI-MON' for the weekday: a range cannot wrap around, so write 'FRI-SAT,SUN-MON'",
      ],
      ["58-2/2 * * * *", "'58-2/2' for the minute: a range cannot wrap around, so list its values"],
    ].map(([schedule = "", problem = ""]) => [schedule, `schedule has ${problem}`]),
    [
      "CRON_TZ=Asia/Tokyo 0 2 * * *",
      "schedule begins with 'CRON_TZ=Asia/Tokyo': leave that out, and set the job's timeZone to 'Asia/Tokyo'",
    ],
    [
      "0 0 12 * * ? *",
      "schedule is '0 0 12 * * ? *', but has no field for the year: leave the last out, and write weekdays as names, because 1 is Monday here",
    ],
    ["@minutely", "schedule is '@minutely', but there is no such name: write '* * * * *'"],
    [
      "@manually",
      "schedule is '@manually', but there is no such name: leave the schedule out, and the job runs on request",
    ],
    ["@reboot", "schedule is '@reboot', but a cluster never boots: run the job on request instead"],
    ["@every 5m", "schedule is '@every 5m', but takes an interval as '*/5 * * * *' or 'R//PT5M'"],
    [
      "@dayly",
      "schedule is '@dayly', but the names are @hourly, @daily, @midnight, @weekly, @monthly, @yearly, @annually. Do you mean '@daily'?",
    ],
    [
      "R0/2026-01-01T00:00:00Z/PT1H",
      "schedule is 'R0/2026-01-01T00:00:00Z/PT1H', which never comes: R1 runs once, and R for ever",
    ],
    [
      "R/2026-02-30T00:00:00Z/PT1H",
      "schedule starts at '2026-02-30T00:00:00Z', but must start at an ISO 8601 time, as in 'R/2026-01-01T02:00:00Z/P1D'",
    ],
    [
      "R//PT0S",
      "schedule has the period 'PT0S', but needs one of a second or more in whole numbers, such as PT15M, PT24H, P1D or P1M",
    ],
    [
      "R/PT1H",
      "schedule is 'R/PT1H', but a repeat has a start and a period, such as 'R/2026-01-01T02:00:00Z/P1D'",
    ],
  ])("of %s is named", (schedule, problem) => {
    expect(problemOf(schedule)).toBe(problem);
  });

  it.each([
    ["Europe/Belin", "is 'Europe/Belin', which is no IANA time zone. Do you mean 'Europe/Berlin'?"],
    ["new york", "is 'new york', which is no IANA time zone. Do you mean 'America/New_York'?"],
    ["+02:00", "is '+02:00', but must be an IANA time zone, such as 'Europe/Berlin' or 'UTC'"],
    [
      "BST",
      "is 'BST', which stands for several zones or none: name a place, such as 'Europe/Berlin'",
    ],
  ])("of the zone %s is named", (zone, problem) => {
    expect(problemOf("@daily", zone)).toBe(`timeZone ${problem}`);
  });

  it("is not in what people write", () => {
    const schedules = [
      "  0 2 * * 1-5\n",
      "0\t2 * * *",
      "@Daily",
      "0 0 2 ? * MON",
      "0 9-17/2 * JAN,JUL SUN",
    ];
    for (const schedule of schedules) expect(problemOf(schedule)).toBeUndefined();
    for (const zone of ["UTC", "europe/berlin", "Europe/Kyiv", "US/Pacific", "CET", "Etc/GMT-2"])
      expect(problemOf("@daily", zone)).toBeUndefined();
  });
});
