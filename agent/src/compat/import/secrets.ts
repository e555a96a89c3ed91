/** The rule by which every importer tells passwords from other text. */

const secretName =
  /(?:pass(?:word|wd|phrase)|secret|token|credentials?|(?:api|access|private|secret|master|license|encryption|signing|auth|app)_?key|(?:^|_)(?:pass|pwd|pw|salt|key|cookie))(?:_?(?:base|hash|b64|base64|\d+))?$/;
const switchValue = /^(?:true|false|yes|no|on|off|none|null|[01])$/i;
/** A secret's file, or a variable that a shell will replace. */
const reference =
  /^(?:\.{0,2}(?:\/[\w.-]+)+\.\w{2,4}|\/(?:run|etc|var|mnt)\/[\w./-]+|\$\{?\w+\}?|\$\(.*)$/;

/** Whether a variable or a label holds a password, a token or a key as its whole value. */
export function isSecret(name: string, value: string): boolean {
  if (value.includes("PRIVATE KEY-----")) return true;
  const words = name.replace(/[^A-Za-z\d]+/g, "_").toLowerCase();
  if (words === "pwd" || /(?:public|pub|partition|routing|sort|cache)_?key$/.test(words))
    return false;
  return secretName.test(words) && isPassword(value);
}

function isPassword(value: string): boolean {
  return value !== "" && !switchValue.test(value) && !reference.test(value);
}

/** Each pattern ends with the password, which is its only group. */
const passwordPlaces = [
  /:\/\/[^\s:/@]{0,256}:([^\s/]{1,256})(?=@)/g,
  /(?:password|passwd|secret|token|api[_-]?key)=["']?([^\s"'&;]+)/gi,
  /--(?:[\w-]{0,40}(?:password|passwd|secret|token)|requirepass|masterauth) +["']?([^\s"';&-][^\s"';&]*)/gi,
  /\bAuthorization: *(?:Bearer|Basic) +([\w.~+/=-]+)/gi,
];

export interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * Finds passwords inside a text, in order: in URLs, after options such as `--password`, and the
 * `known` ones.
 */
export function passwordsIn(text: string, known: Iterable<string> = []): Span[] {
  const spans = passwordPlaces.flatMap((place) =>
    [...text.matchAll(place)].flatMap(({ 0: all, 1: password = "", index }) => {
      const end = index + all.length;
      // A shell must still see a variable or a command in the value.
      const isFixed = isPassword(password) && !/^[$`]|\$[{(]/.test(password);
      return isFixed ? [{ start: end - password.length, end }] : [];
    }),
  );
  for (const value of known)
    for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length))
      spans.push({ start: at, end: at + value.length });
  const apart: Span[] = [];
  for (const span of spans.sort((a, b) => a.start - b.start || b.end - a.end))
    if (span.start >= (apart.at(-1)?.end ?? 0)) apart.push(span);
  return apart;
}

/** Whether another text that contains this password means it. `postgres` is also a user and a host. */
export function isDistinctive(password: string): boolean {
  return password.length >= 8 && !/^[a-z_-]+$|^\d+$/.test(password);
}

/** Whether the next word of a command is a password. */
export function precedesPassword(word: string, next: string): boolean {
  return /^--[\w-]+$/.test(word) && passwordsIn(`${word} ${next}`)[0]?.start === word.length + 1;
}
