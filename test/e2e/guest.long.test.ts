/** The README's commands on a bare Debian 13 that boots, with ufw: deploy, backup, power cut, destroy. */
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../scripts/command";
import { coveyCli } from "../../scripts/covey";
import { atGuestSpeed, Guest } from "../../scripts/guest/guest";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { Lab } from "../../scripts/lab/lab";
import { binDir, demoImage, dockerSocket, haproxyImage } from "../../scripts/paths";
import { packForNpm } from "../../scripts/release/npm-package";
import { settled } from "../../scripts/settled";
import { waitFor } from "../../scripts/wait";
import { NewUser, npmOfMachine, programOnPath, bothStreams } from "./new-user";

jest.setTimeout(3_600_000);

const engine = "cdktn";
/** libfaketime leaves files in /dev/shm if its first process replaces itself, as a `#!` line does. */
const npx = [...atGuestSpeed, "node", programOnPath("npx")] as const;
const resticImage = "covey-restic-small:1";
const note = "written before the power cut";
const patiently = { deadlineMs: 1_800_000, everyMs: 5000 };
/** Prints what a node could leave behind, and the administrator's rules. */
const traces = `ufw show added
  iptables -S ufw-user-input
  ip -4 rule; ip -oneline link | grep covey || true
  find /etc /run /tmp /usr/local /var/lib /var/log /var/spool /root /home -iname '*covey*' -prune
  pgrep -af 'covey|consul' || true`;

const store = `const notes = cluster.addVolume("notes", {
  size: "64MiB",
  backup: { repository: "/srv/backups", password: "only-a-test", image: "${resticImage}" },
});
const store = cluster.addService("store", {
  image: "${demoImage}",
  cpus: 0.25,
  port: 80,
  volumes: [notes.at("/www")],
});
const web = cluster.addService("web", {
  links: { store },`;

const later = `cluster.addLoadBalancer("front", {
  image: "${haproxyImage}",
  instances: 1,
  cpus: 1,
  address: "any",
  listeners: [{ port: 80, service: web }],
});
cluster.addJob("glutton", {
  image: "${demoImage}",
  cpus: 1,
  memory: "32MiB",
  command: ["busybox", "tail", "/dev/zero"],
});
`;

let user: NewUser;
let lab: Lab;
let guest: Guest;
let tracesBefore: string;
let hasFailed = false;

const covey = coveyCli({
  launch: (words) => user.tries(...npx, "covey", ...words),
  text: bothStreams,
});
const deploy = (): Promise<string> => user.runs(...npx, engine, "deploy", "--auto-approve");

function edit(from: string | RegExp, to: string): void {
  expect(user.text("main.ts")).toMatch(from);
  writeFileSync(join(user.folder, "main.ts"), user.text("main.ts").replace(from, to));
}

/** The request passes ufw, the load balancer, the own image, DNS, the link and the volume. */
function serves(): Promise<unknown> {
  return waitFor({ what: "the note at port 80", ...patiently }, async () => {
    const signal = AbortSignal.timeout(60_000);
    const answer = await fetch(`http://${guest.address}/cgi-bin/note`, { signal });
    expect(await answer.text()).toBe(`${note}\n`);
    return true;
  });
}

/** Each step builds on those before, so the first failure ends them all. */
function step(act: () => Promise<void>): () => Promise<void> {
  return async () => {
    if (hasFailed) throw new Error("an earlier step has failed");
    process.stderr.write(`guest: ${expect.getState().currentTestName}\n`);
    try {
      await act();
    } catch (cause) {
      hasFailed = true;
      const log = await guest
        .shell("ufw status; journalctl -u 'covey*' -n 40 -o cat")
        .catch(String);
      process.stderr.write(`${String(cause)}\n${log}\n`);
      throw cause;
    }
  };
}

/** The lab's registry stands in for Docker Hub. */
async function publishImages(): Promise<void> {
  for (const ensure of [ensureHaproxyImage, ensureResticImage]) await ensure(() => undefined);
  const build = ["build", "--tag", resticImage, join(__dirname, "guest/restic")];
  await run("docker", ["-H", `unix://${dockerSocket}`, ...build], patiently);
  for (const image of [demoImage, haproxyImage, resticImage]) await lab.push(`library/${image}`);
}

beforeAll(async () => {
  user = new NewUser({
    project: "notes",
    programs: {
      ...Object.fromEntries(["npm", "npx"].map((name) => [name, programOnPath(name)])),
      ...Object.fromEntries(["terraform", "consul"].map((name) => [name, join(binDir, name)])),
      node: process.execPath,
      ssh: join(__dirname, "ssh-of-home.sh"),
    },
    env: await npmOfMachine(),
    commandWithinMs: 2_400_000,
  });
  lab = new Lab(join(user.home, "../lab"));
  await lab.up({ hosts: 0, diskMib: 0 });
  await settled<unknown>([
    Guest.start(lab).then((started) => (guest = started)),
    publishImages(),
    packForNpm(user.home).then((packed) => user.runs("npm", "install", packed)),
  ]);
  const at = (name: string): string => join(user.home, ".ssh", name);
  const [key, known] = [at("id_ed25519"), at("known_hosts")];
  mkdirSync(at(""));
  cpSync(guest.keyFile, key);
  cpSync(guest.knownHostsFile, known);
  writeFileSync(at("config"), `IdentityFile ${key}\nUserKnownHostsFile ${known}\n`);
  cpSync(join(__dirname, "guest/app"), join(user.folder, "app"), { recursive: true });
});

afterAll(async () => {
  await lab.down();
  user.leave();
});

it(
  "begins with cgroup v2 and ufw, and without Docker, nftables and rsync",
  step(async () => {
    const found = await guest.shell(`stat -f -c %T /sys/fs/cgroup; ufw status | head -n 1
    for program in docker dockerd nft rsync; do command -v $program || true; done`);
    expect(found).toBe("cgroup2fs\nStatus: active");
    // The administrator's rule comes before Covey's, so the API is reached through SSH or not at all.
    tracesBefore = await guest.shell(`ufw deny from ${lab.plan.machine} to any port 7440 >/dev/null
    ${traces}`);
  }),
);

it(
  "deploys an own image with a link and a volume",
  step(async () => {
    await covey("init", guest.login);
    await guest.shell("mkdir /srv/backups");
    edit('cluster.addService("web", {', store);
    edit(/(cluster\.addNodes\([^]*?\n\})\);/, "$1, { resources: { cpus: 4 } });");
    await deploy();
    expect(await covey("status")).toMatch(/VOTERS +1 of 1 alive/);
    await covey("exec", "store", "sh", "-c", `echo ${note} >/www/note && busybox sync`);
    expect(await covey("exec", "web", "/www/cgi-bin/note")).toContain(note);
    // nftables.service would flush the rules of Docker and of ufw at each boot.
    expect(await guest.shell("systemctl is-enabled docker nftables")).toBe("enabled\ndisabled");
  }),
);

it(
  "backs the volume up",
  step(async () => {
    await covey("run", "backup-notes");
    const restic = `docker run --rm --network none -v /srv/backups:/r -e RESTIC_PASSWORD=only-a-test ${resticImage}`;
    expect(await guest.shell(`${restic} -r /r dump latest / | tar -xO`)).toContain(note);
  }),
);

it(
  "opens ufw for a load balancer that is added later",
  step(async () => {
    expect(await guest.shell("ufw show added")).not.toContain("allow 80 ");
    edit("app.synth()", `${later}$&`);
    await deploy();
    await serves();
  }),
);

it(
  "passes its own checks",
  step(async () => {
    const found = await covey.json("doctor");
    const passed = found.filter(({ status }) => status === "ok").map(({ check }) => check);
    expect(passed).toEqual(
      expect.arrayContaining(["ssh", "start", "mount", "port", "dns", "link"]),
    );
    // The guest's clock really is behind the user's.
    const faults = found.filter(({ status }) => status !== "ok" && status !== "skipped");
    expect(faults).toMatchObject([{ check: "clock", status: "warning" }]);
    await covey("status", "--check");
  }),
);

it(
  "serves again after a power cut",
  step(async () => {
    await guest.cutPower();
    await guest.boot();
    await serves();
    // The master was off too, so only the agent's log tells why the three tasks ended.
    const ends = await guest.shell("journalctl -b -u 'covey*' -o cat | grep TASK_FAILED");
    const reason: unknown = expect.stringContaining("ended because the machine restarted");
    expect(ends.split("\n")).toEqual([reason, reason, reason]);
    await waitFor({ what: "no standing problem", ...patiently }, () => covey("status", "--check"));
  }),
);

it(
  "tells a kill for lack of memory from other exits",
  step(async () => {
    for (let count = 0; count < 3; count++) await covey.tries("run", "glutton");
    const runs = await covey.json("runs", "glutton");
    expect(runs.map(({ reason }) => reason)).toEqual(Array(3).fill("container-oom"));
  }),
);

it(
  "leaves nothing after a destroy but the volume's data, which it names",
  step(async () => {
    const data = "/var/lib/covey/notes/node-1.volumes";
    expect(await user.runs(...npx, engine, "destroy", "--auto-approve")).toContain(data);
    const left = await guest.shell(`docker ps --all --quiet; losetup --all
    docker images --format '{{.Repository}}:{{.Tag}}'
    nft list tables | grep covey || true`);
    expect(left.split("\n").sort()).toEqual([demoImage, haproxyImage, resticImage]);
    const removal = `rm -r ${data}; rmdir /var/lib/covey/notes /var/lib/covey`;
    expect(await guest.shell(`${removal}\n${traces}`)).toBe(tracesBefore);
  }),
);
