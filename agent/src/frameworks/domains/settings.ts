/** Turns what a service says about its domains into entries of HAProxy's map of settings. */
import { fingerprint } from "../../model/fingerprint";
import { settingNames } from "../../model/routes";
import type { ServiceSpec } from "../../model/service";

type Entries = Record<string, string>;

/** A command of HAProxy's runtime API has less than 16 KiB. A multiple of 4 splits Base64 cleanly. */
const partCharacters = 8000;

const base64 = (text: string): string => Buffer.from(text).toString("base64");

/**
 * An id follows from its entries, so one write to the map of hosts switches all of them. It also has
 * a service's name, so that no service can take another's id by a clash of fingerprints.
 */
export class Settings {
  readonly entries: Entries = {};
  /** Previews share their page, which is long. */
  private readonly pages = new Map<string, string>();

  /** The id of the settings for the service's domains. undefined: it has none. */
  of(spec: ServiceSpec): string | undefined {
    const { name, users, maintenance, unavailablePage: page } = spec;
    const tokens = Object.entries(users ?? {}).map((login) => base64(login.join(":")));
    return this.add(name, {
      ...headersOf(spec),
      ...(users && { [settingNames.login]: "1" }),
      ...Object.fromEntries(tokens.map((token) => [`${settingNames.login}/${token}`, "1"])),
      ...(maintenance && { [settingNames.maintenance]: "1" }),
      ...(page !== undefined && { [settingNames.page]: this.pageOf(name, page) }),
    });
  }

  ofRedirect(spec: ServiceSpec): string | undefined {
    const [to = ""] = spec.domains ?? [];
    return this.add(spec.name, { ...headersOf(spec), [settingNames.redirect]: to });
  }

  private pageOf(service: string, page: string): string {
    const known = this.pages.get(page);
    if (known !== undefined) return known;
    const parts = base64(page).match(new RegExp(`.{1,${partCharacters}}`, "g")) ?? [];
    const id = this.add(service, Object.fromEntries(parts.entries())) ?? "";
    this.pages.set(page, id);
    return id;
  }

  private add(service: string, entries: Entries): string | undefined {
    if (Object.keys(entries).length === 0) return undefined;
    const id = `${service}.${fingerprint(entries)}`;
    for (const [name, value] of Object.entries(entries)) this.entries[`${id}/${name}`] = value;
    return id;
  }
}

function headersOf({ responseHeaders }: ServiceSpec): Entries {
  if (!responseHeaders) return {};
  const lines = Object.entries(responseHeaders).map(([name, value]) => `${name}:${value.trim()}\n`);
  return { [settingNames.headers]: base64(lines.join("")) };
}
