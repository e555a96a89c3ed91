/** Finds passwords by what surrounds them: in URLs, connection strings, settings and SQL. */
import { isNoSetting, looksRandom, ruleFor } from "./names";
import { type Span, spanInQuotes, spanOf } from "./span";

/**
 * Each pattern ends with the password, which is its only group. A repetition that can fail has a
 * bound, or stops before the pattern's next start, so the time grows in line with the text.
 */
const places = [
  /:\/\/[^\s:/]{0,256}:([^\s/]+)(?=@)/g,
  /\bhttps?:\/\/([\w-]{20,})(?=@)/g,
  /(?<![\w.-])[\w.-]{1,64}:(?!\/\/)(\S{1,128}?)(?=@(?:(?:tcp[46]?|unix)?\(|\/\w))/g,
  /\bjdbc:oracle:\w{1,8}:\w{1,64}\/([^\s@]{1,128})(?=@)/g,
  /(?:hooks\.slack\.com\/services|discord(?:app)?\.com\/api\/webhooks)\/([\w/-]+)/g,
  /\bAuthorization[:=] *(?:Bearer|Basic|Token) +([\w.~+/=-]+)/gi,
  /^(?:Bearer|Basic) ([\w.~+/=-]{16,})$/g,
  /\b(?:identified (?:with \w{1,64} )?by|password) '([^'\n]+)(?=')/gi,
  /^[ \t]*(?:requirepass|masterauth) +"?([^\s"]+)/gm,
  /\bmc (?:alias set|config host add)(?: +\S{1,256}){3} +["']?([^\s"';&]+)/g,
  /\brabbitmqctl (?:add_user|change_password) +\S{1,256} +["']?([^\s"';&]+)/g,
];
/** A hash of htpasswd or crypt, as in Traefik's labels. */
const hash = /\$(?:apr1|2[abxy]|[56]|argon2(?:id|i|d)\$v=\d+\$[\w=,]{1,40})\$[\w./+$]{20,}/g;

export function byForm(text: string): Span[] {
  const placed = places.flatMap((place) =>
    [...text.matchAll(place)].flatMap(({ 0: all, 1: password = "", index }) =>
      spanOf(password, index + all.length - password.length),
    ),
  );
  const hashes = [...text.matchAll(hash)].map(({ 0: all, index }) => ({
    start: index,
    end: index + all.length,
  }));
  return [...placed, ...hashes, ...assigned(text)];
}

/** Inside a text, `key` and `cookie` have many meanings, and `Pwd` is ODBC's password. */
export function ruleInText(name: string): ReturnType<typeof ruleFor> {
  if (/^pwd$/i.test(name)) return isNoSetting;
  return /^-*(?:key|cookie)$/i.test(name) ? looksRandom : ruleFor(name);
}

/** `NAME=value`, `['name'] = "value"`, and `name: value` as in JSON, YAML and headers. */
function assigned(text: string): Span[] {
  const names = /(?<![\w.-])([\w.-]+)(?:(?:["']\]?)?(?: +=>? +|=(?!=))|(\\?["']: *|: +))/g;
  const values = /\\"[^"\n]*\\"|"(?:[^"\\\n]|\\.){0,4096}"|'[^'\n]*'|["']?([^\s"'&;]*)/y;
  const spans: Span[] = [];
  for (let found = names.exec(text); found; found = names.exec(text)) {
    const [, name = "", colon] = found;
    const rule = ruleInText(name);
    if (!rule) continue;
    values.lastIndex = names.lastIndex;
    const [all = "", value = all] = values.exec(text) ?? [];
    const end = names.lastIndex + all.length;
    // A sentence goes on after its colon.
    const isSentence = colon !== undefined && /^ [^\s#}]/.test(text.slice(end, end + 2));
    if (!isSentence) spans.push(...spanInQuotes(value, end - value.length, rule));
    names.lastIndex = end;
  }
  return spans;
}
