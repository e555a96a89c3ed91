/** Uses both applications over HTTPS, as their users do. */
import { randomUUID } from "node:crypto";
import type { TutorialReader } from "../tutorial-reader";
import { domains } from "./project";

export const password = "a-password-of-this-test";
const transferSeconds = 20;
/** The sockets on the way hold some megabytes, so a download must be much larger to keep its instance busy. */
const downloadBytes = 40_000_000;
const uploadBytes = 2_000_000;

/** An application in which people file issues and attach files to them. */
export interface Site {
  /** Does what an administrator does once: makes an account, a project and a large attachment. */
  setUp(): Promise<void>;
  addIssue(title: string): Promise<void>;
  /** Reads the front page and its style through this load balancer, and returns the issues' titles. */
  titles(address: string): Promise<string[]>;
  /** Both take 20 s. They reject unless every byte arrives. */
  upload(address: string): Promise<void>;
  download(address: string): Promise<void>;
}

/** One application's API behind the load balancers. */
class Client {
  constructor(
    private readonly reader: TutorialReader,
    private readonly domain: string,
    private readonly user: string,
  ) {}

  get(path: string, address?: string): Promise<string> {
    return this.reader.type(this.curl(path, address));
  }

  async json<T>(path: string, options: string, address?: string): Promise<T> {
    return JSON.parse(await this.reader.type(`${this.curl(path, address)} ${options}`)) as T;
  }

  post<T>(path: string, body: object): Promise<T> {
    return this.json(path, `--json '${JSON.stringify(body)}'`);
  }

  async readFrontPage(address: string): Promise<void> {
    const page = await this.get("/", address);
    const style = /href="(\/[^"]+\.css)/.exec(page)?.[1];
    if (style === undefined) throw new Error(`this page has no style:\n${page.slice(0, 2000)}`);
    await this.get(style, address);
  }

  async download(path: string, address: string): Promise<void> {
    const slowly = `--limit-rate ${downloadBytes / transferSeconds}`;
    await this.reader.type(`${this.curl(path, address)} ${slowly} | cmp - ~/large.zip`);
  }

  private curl(path: string, address?: string): string {
    const at = address === undefined ? "" : `--connect-to ::${address}:`;
    const url = `https://${this.domain}${path}`;
    return `curl -sS --fail-with-body -m 180 --user ${this.user}:${password} ${at} '${url}'`;
  }
}

export async function writeFiles(reader: TutorialReader): Promise<void> {
  await reader.type(`head -c ${downloadBytes} /dev/urandom > ~/large.zip`);
  await reader.type(`head -c ${uploadBytes} /dev/urandom > ~/small.zip`);
}

const uploadSlowly = `--limit-rate ${uploadBytes / transferSeconds}`;

export function redmineOf(reader: TutorialReader): Site {
  const client = new Client(reader, domains.redmine, "admin");
  const send = async (file: string, options = "", address?: string): Promise<Upload> => {
    const body = `-H 'Content-Type: application/octet-stream' --data-binary @$HOME/${file}`;
    const path = `/uploads.json?filename=${file}`;
    return (await client.json<{ upload: Upload }>(path, `${body} ${options}`, address)).upload;
  };
  let large: Upload;

  return {
    async setUp() {
      const settings = [
        'Redmine::DefaultData::Loader.load("en")',
        'Setting.rest_api_enabled = "1"',
        'Setting.attachment_max_size = "100000"',
        `User.find_by_login("admin").update!(password: "${password}", must_change_passwd: false)`,
      ];
      await reader.type(`npx covey exec redmine bin/rails runner '${settings.join("; ")}'`);
      await client.post("/projects.json", { project: { name: "Work", identifier: "work" } });
      large = await send("large.zip");
    },
    async addIssue(subject) {
      await client.post("/projects/work/issues.json", { issue: { subject } });
    },
    async titles(address) {
      await client.readFrontPage(address);
      const list = await client.json<{ issues: { subject: string }[] }>(
        "/issues.json",
        "",
        address,
      );
      return list.issues.map(({ subject }) => subject).sort();
    },
    async upload(address) {
      const { id } = await send("small.zip", uploadSlowly, address);
      const kept = await client.json(`/attachments/${id}.json`, "", address);
      expect(kept).toMatchObject({ attachment: { filesize: uploadBytes } });
    },
    download: (address) => client.download(`/attachments/download/${large.id}.json`, address),
  };
}

interface Upload {
  readonly id: number;
}

export function giteaOf(reader: TutorialReader): Site {
  const client = new Client(reader, domains.gitea, "ann");
  const repository = "/api/v1/repos/ann/work";
  const attach = (file: string, options = "", address?: string) =>
    client.json<{ uuid: string; size: number }>(
      `${repository}/releases/1/assets?name=${randomUUID()}.zip`,
      `--form attachment=@$HOME/${file} ${options}`,
      address,
    );
  let large: string;

  return {
    async setUp() {
      const account = `--username ann --password ${password} --email ann@example.test --admin`;
      const create = `gitea --config /etc/gitea/app.ini admin user create ${account}`;
      await reader.type(`npx covey exec gitea ${create}`);
      await client.post("/api/v1/user/repos", { name: "work", auto_init: true });
      await client.post(`${repository}/releases`, { tag_name: "v1" });
      large = (await attach("large.zip")).uuid;
    },
    async addIssue(title) {
      await client.post(`${repository}/issues`, { title });
    },
    async titles(address) {
      await client.readFrontPage(address);
      const issues = await client.json<{ title: string }[]>(`${repository}/issues`, "", address);
      return issues.map(({ title }) => title).sort();
    },
    async upload(address) {
      expect(await attach("small.zip", uploadSlowly, address)).toMatchObject({ size: uploadBytes });
    },
    download: (address) => client.download(`/attachments/${large}`, address),
  };
}
