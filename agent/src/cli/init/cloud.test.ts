import { ProjectFolder } from "../../../test/benches/project-folder";

const key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMq";
const aws = ["--cloud", "aws", "--region", "eu-central-1", "--type", "t3.medium"];
const hetzner = ["--cloud", "hetzner", "--region", "fsn1", "--type", "cx23"];
let folder: ProjectFolder;

beforeEach(() => {
  folder = new ProjectFolder();
  folder.files["/home/me/.ssh/id_ed25519.pub"] = `${key} me@"laptop"\n`;
});

it("writes a program that rents three servers, also on a Mac", async () => {
  folder.system = "darwin";
  const { code, out } = await folder.init(...aws);
  expect(code).toBe(0);
  expect(folder.text("main.ts")).toContain('import { Cloud, Cluster } from "covey";');
  expect(folder.text("main.ts")).toContain(`const cloud = Cloud.aws({
  region: "eu-central-1",
  type: "t3.medium",
  sshKeys: ["${key}"],
});
cluster.addServers("node", cloud, { numbers: [1, 2, 3] });
`);
  expect(out).toContain("3 nodes at AWS");
  expect(out).toContain("cost money");
  expect(out).not.toContain("The console will be at");
});

it("takes Hetzner's location, and the key of another file", async () => {
  folder.files["/home/me/ops.pub"] = "ssh-rsa AAAAB3Nza+/=\n";
  const { out } = await folder.init(...hetzner, "--ssh-key", "../ops.pub");
  expect(folder.text("main.ts")).toContain(`Cloud.hetzner({
  location: "fsn1",
  type: "cx23",
  sshKeys: ["ssh-rsa AAAAB3Nza+/="],`);
  expect(out).toContain("HCLOUD_TOKEN");
});

it("asks for a backup of the app's data, as on other servers", async () => {
  folder.put("Dockerfile", "FROM scratch\nEXPOSE 80\nVOLUME /data\n");
  expect((await folder.init(...aws)).out).toContain("refuses a volume without a backup");
});

it("leaves an existing program, and prints the lines that it lacks", async () => {
  await folder.init();
  const before = folder.text("main.ts");
  expect((await folder.init(...aws)).out).toContain('  cluster.addServers("node"');
  expect(folder.text("main.ts")).toBe(before);
});

it.each([
  [["--cloud", "hetzner", "--region", "fsn1"], "--region fsn1 --type cx23"],
  [["--cloud", "aws", "--region", '"', "--type", "t3.medium"], "needs the names of a region"],
  [["--type", "cx23"], "need --cloud"],
  [[...aws, "root@10.0.0.1"], "leave out one of the two"],
  [[...aws, "--ssh-key", "/none.pub"], "there is no /none.pub"],
  [[...aws, "--ssh-key", "/private"], "/private holds no public key"],
])("refuses %j and writes nothing", async (words, said) => {
  folder.files["/private"] = "-----BEGIN OPENSSH PRIVATE KEY-----\nsecret\n";
  const { code, error } = await folder.init(...words);
  expect([code, error, folder.names]).toEqual([2, expect.stringContaining(said), []]);
  expect(error).not.toContain("secret");
});
