/** Tells by a name, and by the look of its value, whether the value is a password. */

const oneOf = (words: string): string => `(?:${words.trim().split(/\s+/).join("|")})`;

const kindsOfKey = oneOf("api access private secret master license encryption signing auth app");
const endsAsSecret = new RegExp(
  `(?:pass(?:words?|wd|phrase|code)?|pwd|secret|token|credentials?|${kindsOfKey}_?keys?|(?:root|bind|admin|db)pw|(?:^|_)(?:pw|psk|salt|pepper|key|cookie))(?:_?(?:base|hash|b64|base64|sha\\d+|\\d+))?$`,
);
const endsAsOther = new RegExp(
  `^(?:old)?pwd$|(?:public|pub|partition|routing|sort|cache)_?key$|(?:^|_)(?:by_?|ask_?|com|over|multi|low|high|kee|(?:fastcgi|uwsgi)_)pass$`,
);
const surely = /(?:password|passwd|passphrase)_|(?:^|_)secret_/;
const perhaps = /(?:^|_)(?:pass|pwd|token|key|apikey|salt)_|auth$/;
/** `PASSWORD_MIN_LENGTH` is about passwords, and `PASSWORD_ADMIN` is one. */
const describes = new RegExp(
  `_${oneOf(`file path dir folder location url uri endpoint host port name username id arn ref env var
    length len size min max count limit ttl age days hours minutes seconds timeout lifetime interval
    expir[a-z]* polic[a-z]* complexity strength regex pattern type mode method format scheme algo
    algorithm encoder encoding encryption hasher hashing round iteration cost enabled? disabled?
    required? reset login auth authentication provider backend store storage manager engine header
    field attribute prefix suffix command cmd stdin prompt hint text label subject template issuer
    audience version region namespace serializer deserializer converter`)}s?(?:_|$)`,
);
const switchValue = /^(?:true|false|yes|no|on|off|none|null|enabled|disabled|[01])$/i;
/** A secret's file, or a variable that a shell will replace. */
const reference =
  /^(?:\.{0,2}(?:\/[\w.-]+)+\.\w{2,4}|\/(?:run|etc|var|mnt)\/[\w./-]+|\$\{?\w+\}?|\$\(.*)$/;
/** A path, a URL, a small number, a duration or a way to log in. */
const setting = /^(?:\.{0,2}\/|\w+:\/\/|\d{1,3}[a-z]{0,3}$|s?cram-|oauth|[\w.-]+:\d{2,5}$)/i;

/** Whether a variable or a label holds a password, a token or a key as its whole value. */
export function isSecret(name: string, value: string): boolean {
  return value.includes("PRIVATE KEY-----") || (ruleFor(name)?.(value) ?? false);
}

/** The test for the values of a name. undefined: no value of this name is a password. */
export function ruleFor(name: string): ((value: string) => boolean) | undefined {
  const words = name
    .replace(/([a-z])(?!Word|Phrase)(?=[A-Z])/g, "$1_")
    .replace(/[^A-Za-z\d]+/g, "_")
    .toLowerCase();
  if (endsAsOther.test(words)) return undefined;
  if (words.endsWith("proxy_pass")) return isNoSetting;
  if (endsAsSecret.test(words) || /(?:redis|cli|master)_?auth$/.test(words)) return isPassword;
  const sure = surely.exec(words);
  const found = sure ?? perhaps.exec(words);
  if (!found || describes.test(words.slice(found.index + found[0].length - 1))) return undefined;
  if (sure) return isNoSetting;
  return (value) =>
    isNoSetting(value) && (looksRandom(value) || (found[0] === "auth" && login.test(value)));
}

/** `user:password`, or Neo4j's `user/password`. */
export const login = /^[\w.@-]+[:/](\S+)$/;

export function isPassword(value: string): boolean {
  return value !== "" && !switchValue.test(value) && !reference.test(value);
}

export function isNoSetting(value: string): boolean {
  return isPassword(value) && !setting.test(value);
}

export function looksRandom(value: string): boolean {
  return isDistinctive(value) && /\d/.test(value) && !/\s/.test(value) && isNoSetting(value);
}

/** Whether another text that contains this password means it. `postgres` is also a user and a host. */
export function isDistinctive(password: string): boolean {
  return password.length >= shortestDistinctive && !/^[a-z_-]+$|^\d+$/.test(password);
}

export const shortestDistinctive = 8;
