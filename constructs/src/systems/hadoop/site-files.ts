/** Hadoop's XML files. */
import { Fn, Token } from "../../engine";

/** Hadoop's keys and their values. */
export type Settings = Readonly<Record<string, string>>;

export const confDir = "/etc/hadoop";

/** Each part of Hadoop reads its defaults after core-site.xml, so its keys need their own file. */
const sites: readonly (readonly [string, RegExp])[] = [
  ["hdfs", /^dfs\./],
  ["mapred", /^(mapreduce|mapred|yarn\.app\.mapreduce)\./],
  ["yarn", /^yarn\./],
];

const entities = [
  ["&", "&amp;"],
  ["<", "&lt;"],
  [">", "&gt;"],
] as const;

/** The engine's placeholder for a late value in a text. */
const token = /(\$\{TfToken\[[^\]]+\]\})/;

/** The settings as entries of `files`. Hadoop itself replaces `${KEY}` and `${env.NAME}` in a value. */
export function siteFiles(settings: Settings): Record<string, string> {
  const properties = new Map<string, string>();
  for (const [key, value] of Object.entries(settings)) {
    const [site = "core"] = sites.find(([, keys]) => keys.test(key)) ?? [];
    const property = `  <property><name>${escaped(key)}</name><value>${escaped(value)}</value></property>\n`;
    properties.set(site, (properties.get(site) ?? "") + property);
  }
  return Object.fromEntries(
    [...properties].map(([site, text]) => [
      `${confDir}/${site}-site.xml`,
      `<configuration>\n${text}</configuration>\n`,
    ]),
  );
}

/**
 * Checks a user's `settings`.
 * @param reserved matches the keys that Covey must decide
 * @throws Error if a key is reserved or malformed, or XML cannot hold a value
 */
export function checkedSettings(title: string, own: Settings, reserved: RegExp): Settings {
  if ([own, ...Object.keys(own)].some((one) => Token.isUnresolved(one)))
    throw new Error(`${title}: the keys of settings must be known; only their values may be late`);
  for (const [key, value] of Object.entries(own)) {
    if (reserved.test(key))
      throw new Error(`${title}: settings has '${key}', which Covey sets itself; leave it out`);
    if (!/^[^\s=]+$/.test(key) || /[^\P{Cc}\t\n]/u.test(value))
      throw new Error(
        `${title}: settings has '${key}', which Hadoop's files cannot hold; write a key such as 'dfs.blocksize', and a value without control characters`,
      );
  }
  return own;
}

function escaped(text: string): string {
  const escape = (part: string, isLate: boolean): string =>
    entities.reduce<string>(
      (done, [sign, entity]) =>
        isLate ? Fn.replace(done, sign, entity) : done.replaceAll(sign, entity),
      part,
    );
  return text
    .split(token)
    .map((part, index) => escape(part, index % 2 === 1))
    .join("");
}
