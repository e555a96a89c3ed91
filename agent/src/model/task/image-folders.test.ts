import { volumePattern } from "../volume/mount";
import { folderRefusal, keepingMounts, lostFolders, writesDockerVolume } from "./image-folders";

const at = (target: string) => ({ volumes: [{ volume: "data", target }] });
const pg = "/var/lib/postgresql";

test.each<[string, string[], Parameters<typeof lostFolders>[1], string[], string[]]>([
  ["nothing is mounted", ["/data"], {}, [], ["/data"]],
  ["a volume is there", ["/data"], at("/data"), [], []],
  ["the two spell it differently", ["data/", "//logs/."], at("/data/"), ["/logs"], []],
  ["only the parent is mounted", [`${pg}/data`], at(pg), [], [`${pg}/data`]],
  ["only a child is mounted", [pg], at(`${pg}/data`), [], [pg]],
  ["it is in memory", ["/run"], { container: { tmpfs: [{ path: "/run", sizeMiB: 1 }] } }, [], []],
  ["it is scratch", ["/a", "/b"], {}, ["/a"], ["/b"]],
  ["its parent is scratch", ["/var/log/x", "/var/logs"], {}, ["/var/log"], ["/var/logs"]],
  ["all is scratch but a mount's content", [`${pg}/data`, "/x"], at(pg), ["/"], [`${pg}/data`]],
  ["it is scratch within a mount", [`${pg}/data`], at(pg), [`${pg}/data`], []],
])("the lost folders if %s", (_, ...[declared, task, scratch, lost]) => {
  expect(lostFolders(declared, task, scratch)).toEqual(lost);
});

test("a refusal has the line that keeps the folder, and the one that lets it go", () => {
  expect(folderRefusal(["/srv/files", "/tmp"], { name: "web", scratch: ["/tmp"] })).toBe(
    "the image has VOLUME /srv/files, and service 'web' mounts nothing at exactly that path, so the files there would end with each container. " +
      'To keep them, run one instance, and add: volumes: [cluster.addVolume("web-files", { size: "10GiB" }).at("/srv/files", { copyFromImage: true })]. ' +
      'If they may be lost, add: scratch: ["/tmp", "/srv/files"]',
  );
});

test("a refusal proposes no name that a volume of the service has", () => {
  const volumes = ["web-data", "web-data-2"].map((volume) => ({ volume, target: `/${volume}` }));
  expect(folderRefusal(["/var/data"], { name: "web", volumes })).toContain('"web-data-3"');
});

test("the proposed volumes have valid names that differ", () => {
  const folders = ["/a/data", "/b/data", "/.ssh", "/Über_all.", `/${"x".repeat(80)}`, "/_"];
  for (const service of ["web", "9-lives", "s".repeat(63)]) {
    const names = keepingMounts(service, folders).map((line) => line.split('"')[1]!);
    expect(names.filter((name) => !volumePattern.regex.test(name))).toEqual([]);
    expect(new Set(names).size).toBe(folders.length);
  }
});

test.each([
  ["pg", false, true],
  ["pg", true, false],
  ["/srv/pg", false, false],
])("the source %s with readOnly %s is a written Docker volume: %s", (source, readOnly, is) => {
  const volumes = [{ source, target: "/data", readOnly }];
  expect(writesDockerVolume({ container: { volumes } })).toBe(is);
});
