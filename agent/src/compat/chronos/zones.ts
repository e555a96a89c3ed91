/** Chronos reads `scheduleTimeZone` with Java's `TimeZone.getTimeZone`, which knows more than IANA's names. */

/** Java's `ZoneId.SHORT_IDS`, without EST, HST and MST, which IANA has too. */
const shortNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ACT: "Australia/Darwin",
    AET: "Australia/Sydney",
    AGT: "America/Argentina/Buenos_Aires",
    ART: "Africa/Cairo",
    AST: "America/Anchorage",
    BET: "America/Sao_Paulo",
    BST: "Asia/Dhaka",
    CAT: "Africa/Harare",
    CNT: "America/St_Johns",
    CST: "America/Chicago",
    CTT: "Asia/Shanghai",
    EAT: "Africa/Addis_Ababa",
    ECT: "Europe/Paris",
    IET: "America/Indiana/Indianapolis",
    IST: "Asia/Kolkata",
    JST: "Asia/Tokyo",
    MIT: "Pacific/Apia",
    NET: "Asia/Yerevan",
    NST: "Pacific/Auckland",
    PLT: "Asia/Karachi",
    PNT: "America/Phoenix",
    PRT: "America/Puerto_Rico",
    PST: "America/Los_Angeles",
    SST: "Pacific/Guadalcanal",
    VST: "Asia/Ho_Chi_Minh",
  }),
);

/** IANA has fixed zones only for whole hours. These places keep their offset all year. */
const partHours: Readonly<Record<string, string>> = {
  "+3:30": "Asia/Tehran",
  "+4:30": "Asia/Kabul",
  "+5:30": "Asia/Kolkata",
  "+5:45": "Asia/Kathmandu",
  "+6:30": "Asia/Yangon",
  "+8:45": "Australia/Eucla",
  "+9:30": "Australia/Darwin",
  "-9:30": "Pacific/Marquesas",
};

/** IANA's name for a zone of Java. Any other text stays as it is. */
export function ianaZone(name: string): string {
  const [, sign, hours, minutes = "00"] = /^GMT([+-])(\d\d?)(?::?(\d\d))?$/.exec(name) ?? [];
  if (sign === undefined) return shortNames.get(name) ?? name;
  if (minutes !== "00") return partHours[`${sign}${Number(hours)}:${minutes}`] ?? name;
  // These names have the sign of POSIX, which counts westwards.
  return `Etc/GMT${sign === "+" ? "-" : "+"}${Number(hours)}`;
}
