/** Uses both applications over HTTPS, as their editors and visitors do. */
import { domain, secondDomain, type TutorialReader } from "../tutorial-reader";

export const adminPassword = "a-password-of-this-test";

/** An application in which an editor adds things by name. */
export interface Site {
  /** An editor signs in. The session is in the database, so every instance knows it. */
  signIn(): Promise<void>;
  add(name: string): Promise<void>;
  /** Reads the front page and its script or style, and returns the version and the added names. */
  read(address: string): Promise<{ readonly version: string; readonly names: string[] }>;
}

type Curl = (path: string, options?: string) => Promise<string>;

function curlFor(reader: TutorialReader, host: string): Curl {
  const session = `--cookie ~/${host}.cookies --cookie-jar ~/${host}.cookies`;
  return (path, options = "") =>
    reader.type(`curl -sS --fail-with-body -m 120 ${session} ${options} 'https://${host}${path}'`);
}

/** Asks the load balancer at this address, wherever the domain leads. */
function at(address: string, curl: Curl): Curl {
  return (path) => curl(path, `--connect-to ::${address}:`);
}

function partOf(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1];
  if (found === undefined) throw new Error(`this page lacks ${pattern}:\n${text.slice(0, 2000)}`);
  return found;
}

/** Its things are published pages below the home page. */
export function wagtailOf(reader: TutorialReader): Site {
  const curl = curlFor(reader, domain);
  const home = 3;

  async function submit(path: string, fields: Record<string, string>): Promise<void> {
    const token = partOf(await curl(path), /name="csrfmiddlewaretoken" value="(\w+)"/);
    const form = new URLSearchParams({ ...fields, csrfmiddlewaretoken: token }).toString();
    const options = `--referer https://${domain}/ --data '${form}' --write-out '%{http_code}'`;
    // Django redirects after it has accepted a form, and shows a refused one again.
    expect(await curl(path, options)).toBe("302");
  }

  return {
    signIn: () => submit("/admin/login/", { username: "admin", password: adminPassword }),
    add: (name) =>
      submit(`/admin/pages/add/home/homepage/${home}/`, {
        title: name,
        slug: name,
        "action-publish": "yes",
      }),
    async read(address) {
      const get = at(address, curl);
      await get(partOf(await get("/"), /href="(\/static\/[^"]+\.css)"/));
      const list = await get(`/admin/api/main/pages/?child_of=${home}`);
      const names = (JSON.parse(list) as { items: { title: string }[] }).items.map(
        ({ title }) => title,
      );
      for (const name of names)
        expect(await get(`/${name}/`)).toMatch(new RegExp(`<title>\\s*${name}`));
      return { version: partOf(await get("/admin/"), /Wagtail v?(\d+(?:\.\d+)+)/), names };
    },
  };
}

/** Its things are feature flags. */
export function unleashOf(reader: TutorialReader): Site {
  const curl = curlFor(reader, secondDomain);
  const flags = "/api/admin/projects/default/features";

  async function post(path: string, body: object): Promise<void> {
    await curl(path, `--header 'Content-Type: application/json' --data '${JSON.stringify(body)}'`);
  }

  return {
    signIn: () => post("/auth/simple/login", { username: "admin", password: adminPassword }),
    add: (name) => post(flags, { name }),
    async read(address) {
      const get = at(address, curl);
      await get(partOf(await get("/"), /src="(\/static\/[^"]+\.js)"/));
      const { features } = JSON.parse(await get(flags)) as { features: { name: string }[] };
      const { version } = JSON.parse(await get("/api/admin/ui-config")) as { version: string };
      return { version, names: features.map(({ name }) => name) };
    },
  };
}
