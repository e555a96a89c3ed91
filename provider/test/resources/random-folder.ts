/** A seeded build folder with ignore files, and the edits that people make to one. */
import * as fs from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";

const folderNames = ["a", "ab", "src", "a b", ".git", "c++"];
const fileNames = ["x.py", "top.py", "X.md", ".rc", "a.log", "(1)", "#x", "é😀", "l".repeat(120)];
const patternParts = [
  ...["*", "**", "**", "*.py", "**.py", "**.p?", "a*", "a**", "?", "??", "[a-c]*", "[^a]*"],
  ...[".*", "\\#x", "[[:upper:]].md", "x.py", ".rc", "(1)", "Dockerfile", ".dockerignore"],
  ...folderNames,
];
/** As in an archive that is made to be reproducible. */
const fixedTime = 1_000_000_000;

export class RandomFolder {
  readonly dockerfile: string;
  private readonly files: string[] = [];

  constructor(
    readonly folder: string,
    private readonly random: SeededRandom,
  ) {
    this.dockerfile = random.pick(["Dockerfile", "Dockerfile", "src/Dockerfile", "../Dockerfile"]);
    this.write(this.dockerfile, "FROM scratch\nCOPY . /\n");
    for (let count = 0; count < 30; count++) this.addFile();
    for (const edit of ["add a link", "add a folder", "change a mode"]) this.edits[edit]?.();
    if (random.chance(0.9)) this.writeRules(".dockerignore");
    if (random.chance(0.25)) this.writeRules(`${this.dockerfile}.dockerignore`);
  }

  /** Makes one edit, and names it. */
  edit(): string {
    const [name, edit] = this.random.pick(Object.entries(this.edits));
    edit();
    return name;
  }

  private readonly edits: Readonly<Record<string, () => void>> = {
    "add a file": () => this.addFile(),
    "add a folder": () => void fs.mkdirSync(this.at(this.someFolder()), { recursive: true }),
    "add a link": () => {
      const link = join(this.someFolder(), "link");
      this.write(`${link}.txt`, "beside a link");
      fs.rmSync(this.at(link), { force: true });
      fs.symlinkSync(this.random.pick(["..", "x.py", "/nowhere", "../../../out"]), this.at(link));
    },
    "remove a file": () => fs.rmSync(this.at(this.files.pop() ?? "")),
    "change bytes, but no size or date": () =>
      this.files.forEach((path) => this.write(path, this.random.hex(4))),
    "change a mode": () =>
      fs.chmodSync(this.at(this.random.pick(this.files)), this.random.pick([0o755, 0o700, 0o600])),
    "check out with another umask": () => {
      const umask = this.random.pick([0o002, 0o077]);
      for (const path of this.files.flatMap((file) => [this.at(file), dirname(this.at(file))])) {
        fs.chmodSync(path, (fs.statSync(path).mode & 0o100 ? 0o777 : 0o666) & ~umask);
        fs.utimesSync(path, fixedTime + umask, fixedTime + umask);
      }
    },
    "change the Dockerfile": () =>
      this.write(this.dockerfile, `# ${this.random.hex(4)}\nFROM scratch\nCOPY . /\n`),
    "change the rules": () => {
      const own = `${this.dockerfile}.dockerignore`;
      this.writeRules(fs.existsSync(this.at(own)) ? own : ".dockerignore");
    },
  };

  private addFile(): void {
    const path = join(this.someFolder(), this.random.pick(fileNames));
    if (!this.files.includes(path)) this.files.push(path);
    this.write(path, this.random.hex(4));
  }

  private someFolder(): string {
    return join(...this.some(0, 3, () => this.random.pick(folderNames)));
  }

  private writeRules(path: string): void {
    const { random } = this;
    const rules = this.some(1, 6, () => {
      const parts = this.some(1, random.pick([1, 2, 3]), () => random.pick(patternParts));
      const pattern = `${random.pick(["", "", "/", "./"])}${parts.join("/")}`;
      return `${random.pick(["", "", "", " ", "!", "!", "! ", "# "])}${pattern}${random.pick(["", "", "/", " "])}`;
    });
    // The legacy builder refuses to copy nothing.
    this.write("kept", "");
    const text = [...rules, "!kept"].join(random.pick(["\n", "\r\n"]));
    this.write(path, random.pick(["", "", "\uFEFF"]) + text);
  }

  private some<T>(min: number, max: number, make: () => T): T[] {
    return Array.from({ length: this.random.integer(min, max) }, make);
  }

  private write(path: string, text: string): void {
    fs.mkdirSync(dirname(this.at(path)), { recursive: true });
    fs.writeFileSync(this.at(path), text);
    fs.utimesSync(this.at(path), fixedTime, fixedTime);
  }

  private at(path: string): string {
    return resolve(this.folder, path);
  }
}
