/** The user's project: the program, and a folder with a Dockerfile for each application. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { AcmeServer } from "../../../scripts/lab/acme-server";
import { domain, engine, secondDomain, type TutorialReader } from "../tutorial-reader";
import { ensureGiteaImage, ensureRedmineImage } from "./images";
import type { LabFacts } from "./lab";

export const domains = { redmine: domain, gitea: secondDomain };
const bases = { redmine: ensureRedmineImage, gitea: ensureGiteaImage };

export class Project {
  constructor(private readonly reader: TutorialReader) {}

  /** Installs the packed package, and replaces the program that `covey init` writes. */
  async create(): Promise<void> {
    const { reader } = this;
    const addresses = reader.servers.map(({ address }) => address);
    await reader.type("mkdir shop && cd shop && npm init -y && npm install ../covey-*.tgz");
    await reader.type(`npx covey init ${addresses.map((one) => `root@${one}`).join(" ")}`);
    const { directory } = new AcmeServer(reader.lab.host("h4"));
    const https = { directory, directoryCa: await reader.type("cat ~/root.crt") };
    const repository = {
      repository: `sftp:root@${reader.lab.host("h4").address}:/tmp/backups`,
      password: "a password of one's own",
      credentials: {
        SSH_KEY: await reader.type("cat ~/.ssh/id_ed25519"),
        SSH_KNOWN_HOSTS: await reader.type("cat ~/.ssh/known_hosts"),
      },
    };
    const facts: LabFacts = { addresses, domains, https, repository };
    this.write("lab.json", JSON.stringify(facts));
    this.write("lab.ts", asUserWrites("lab.ts"));
    this.write("main.ts", asUserWrites("tracker-program.ts"));
    await this.release("redmine", "ENV RELEASE=1");
    await this.release("gitea", "ENV RELEASE=1");
  }

  /** The next deploy builds the application with this last line of its Dockerfile. */
  async release(app: keyof typeof bases, instruction: string): Promise<void> {
    this.write(`${app}/Dockerfile`, `FROM ${await bases[app]()}\n${instruction}\n`);
  }

  deploy(): Promise<string> {
    return this.reader.type(`npx ${engine} deploy --auto-approve`);
  }

  private write(name: string, text: string): void {
    const file = join(this.reader.project, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

function asUserWrites(name: string): string {
  const text = readFileSync(join(__dirname, name), "utf8");
  return text.replace('"@covey/constructs"', '"covey"').replace('"cdktf"', `"${engine}"`);
}
