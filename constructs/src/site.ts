import { domainsOf } from "./domains";
import type { ServiceConfig } from "./generated/service";
import { given } from "./given";
import { holdsAny } from "./late";

/** How visitors reach a service. A change of these restarts no container, and cuts no request. */
export interface SiteProps {
  /**
   * Host names such as `shop.example.org`. Load balancers with `servesDomains` lead their requests to
   * the first port, and get their certificates.
   * @default none
   */
  readonly domains?: readonly string[];
  /**
   * The service gets only this path of its domains, such as `/blog`, and all below it. Other services
   * may have the rest.
   * @default all paths
   */
  readonly path?: string;
  /** Host names that redirect to the first of `domains`, with the same path. @default none */
  readonly redirectFrom?: readonly string[];
  /**
   * Each answer for its domains gets these headers, in place of the service's own. An empty value
   * removes a header.
   * @default none
   */
  readonly responseHeaders?: Readonly<Record<string, string>>;
  /** Passwords by user. Visitors of its domains must log in. @default no login */
  readonly users?: Readonly<Record<string, string>>;
  /**
   * HTML of at most 12,000 bytes. Its domains show it with status 503 during `covey maintenance`,
   * and while no instance is ready.
   * @default a plain page
   */
  readonly unavailablePage?: string;
}

/** @throws Error that begins with `title` if a host name is wrong, or the page is a file's name */
export function siteConfig(title: string, props: SiteProps): Partial<ServiceConfig> {
  const { domains = [], redirectFrom = [], unavailablePage: page = "" } = props;
  if (/^[\w./~-]+\.html?$/.test(page))
    throw new Error(
      `${title}: unavailablePage is '${page}', but must be the page itself; write readFileSync("${page}", "utf8")`,
    );
  return {
    ...(holdsAny(domains) && { domains: domainsOf(`${title}: domains`, domains) }),
    ...(holdsAny(redirectFrom) && {
      redirectFrom: domainsOf(`${title}: redirectFrom`, redirectFrom),
    }),
    ...given(props, "path", "responseHeaders", "users", "unavailablePage"),
  };
}
