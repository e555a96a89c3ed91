/** What a service says about its own domains. Load balancers follow it while they run. */
import { logins, pathPattern } from "./balancer/listener";
import { flag, list, map, type StoredOf, text } from "./definition/field";
import { domainsMost } from "./routes";

const domain = text({
  pattern: {
    regex:
      /^(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    rule: "a domain in lower case, such as shop.example.org, without a wildcard",
  },
});

/** HAProxy builds an answer in one buffer of 16 KiB, of which it keeps 1 KiB for itself. */
export const siteLimits = { pageBytes: 12_000, headerBytes: 2500 } as const;

const setting = { inPlace: true, optional: true, since: "0.6.0" } as const;

export const siteFields = {
  domains: list({
    inPlace: true,
    optional: true,
    of: domain,
    max: domainsMost,
    says: "Load balancers with `serves_domains` lead the requests for these hosts to the service's first port, and get their certificates.",
  }),
  path: text({
    ...setting,
    pattern: pathPattern,
    says: "The service gets only this path of its domains, and all below it, so that other services can have the rest. The longest path wins. Default: all paths.",
  }),
  redirectFrom: list({
    ...setting,
    of: domain,
    max: domainsMost,
    says: "These hosts get certificates too, and redirect to the first of `domains`, with the same path and query.",
  }),
  responseHeaders: map({
    ...setting,
    keys: {
      // These describe the connection or the body, so another value would break the answer.
      regex:
        /^(?!(connection|content-length|content-encoding|keep-alive|te|trailer|transfer-encoding|upgrade)$)[a-z0-9][a-z0-9-]{0,63}$/i,
      rule: "a header's name of at most 64 letters, digits and '-', and none that frames the answer, as content-length does",
    },
    of: text({ pattern: { regex: /^[ -~]*$/, rule: "printable ASCII in one line" } }),
    max: 32,
    says: "Each answer for its domains gets these headers, in place of the service's own. An empty value removes a header.",
  }),
  users: map({
    ...logins,
    ...setting,
    says: "Passwords by user. Visitors of its domains must log in by basic authentication, and the service does not see the password. Default: no login.",
  }),
  unavailablePage: text({
    ...setting,
    min: 1,
    maxBytes: siteLimits.pageBytes,
    says: "The HTML that its domains show with status 503 during maintenance, and while no instance is ready. Default: a plain page.",
  }),
  /** `covey maintenance` sets it, and no deploy ends it. */
  maintenance: flag({ ...setting, internal: true, unless: false }),
} as const;

export type Site = StoredOf<typeof siteFields>;

/** All host names of a service. Each needs a certificate, and records in DNS. */
export function hostsOf({ domains = [], redirectFrom = [] }: Site): string[] {
  return [...new Set([...domains, ...redirectFrom])];
}

/** The path without a last slash. undefined: the service has all paths. */
export function pathOf({ path }: Site): string | undefined {
  const bare = path?.replace(/\/+$/, "");
  return bare === "" ? undefined : bare;
}
