/** An upgrade from each release since 0.2.0 under load, with jobs, volumes of each form, HTTPS and PostgreSQL. */
import { type ApiClient, version } from "../../agent/src/contract/index";
import { ensureOldPostgresImage } from "../../scripts/images/postgres-image";
import { waitFor } from "../../scripts/wait";
import type { Program } from "./lab-cluster";
import { hostOfForm, ReleasedShop, runsIn, shopDomain } from "./released-shop";
import { expectDone } from "./terraform-project";
import { announcedIn, underLoad } from "./upgrade-load";

jest.setTimeout(900_000);

describe.each([
  { release: "0.2.0", mayChange: ["db", "front"] },
  { release: "0.3.0", mayChange: ["db"] },
  { release: "0.4.0", mayChange: ["db"] },
] as const)("an upgrade from $release", ({ release, mayChange }) => {
  const shop = new ReleasedShop();
  const { place } = shop;
  const { lab, project } = place;
  // The upgrade sends a new Node.js to one voter after the other.
  project.deadlineMs = 600_000;
  const forms = Object.keys(hostOfForm);
  const password = "secret";
  let postgres: string;
  let client: ApiClient | undefined;

  const program: Program = (cluster, covey) => {
    shop.program("hello")(cluster, covey);
    const memory = covey.Size.mebibytes(512);
    // Release 0.2.0 ignores `readOnlyRoot`.
    cluster.addPostgres("db", {
      image: postgres,
      password,
      memory,
      size: memory,
      form: "directory",
      readOnlyRoot: true,
    });
  };

  const patience = { deadlineMs: 180_000, everyMs: 500 };

  async function api(): Promise<ApiClient> {
    return (client ??= await shop.client());
  }

  /** Runs a script with psql on h1, in a container that finds the primary by the cluster's DNS. */
  function withPsql(script: string, options = "--rm"): Promise<string> {
    const host = lab.host("h1");
    const env = `-e PGHOST=db--primary.service.consul -e PGUSER=postgres -e PGPASSWORD=${password} -e PGCONNECT_TIMEOUT=3`;
    return host.shell(
      `docker run ${options} --dns ${host.address} ${env} ${postgres} sh -c '${script}'`,
    );
  }

  /** The writer prints the number of each row whose commit was confirmed. */
  async function confirmedRows(): Promise<string[]> {
    const printed = await lab.host("h1").shell("docker logs writer 2>/dev/null");
    return printed.split("\n").filter((line) => line !== "");
  }

  async function moreRowsThan(count: number): Promise<void> {
    await waitFor("a commit", patience, async () => (await confirmedRows()).length > count);
  }

  /** Each running container of the cluster as `covey-NAME.REST STARTED`. */
  async function containers(): Promise<string[]> {
    const inspect = `docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -qf name=covey-)`;
    const texts = await Promise.all(lab.hosts.map((host) => host.shell(inspect)));
    return texts.flatMap((text) => text.trim().split("\n")).sort();
  }

  const certificates = (): Promise<string> =>
    lab
      .host("h1")
      .shell(
        `echo | openssl s_client -connect ${shopDomain}:443 2>/dev/null | openssl x509 -serial -noout`,
      );

  beforeAll(async () => {
    const image = await ensureOldPostgresImage(() => undefined);
    await shop.up(release, [image]);
    postgres = place.image(image);
    expectDone(await place.deploy(program));
    for (const form of forms) await shop.inVolume(form, "echo backed up > note");
    for (const job of ["backup-image", "report", "long"])
      await (await api()).startRun(job, { key: "old" });
    for (const job of ["backup-image", "mail"]) await runsIn(await api(), job, "succeeded");
    await runsIn(await api(), "long", "running");
    for (const form of forms) await shop.inVolume(form, "echo later >> note");
    await waitFor("a table", patience, () => withPsql('psql -c "create table rows (n int)"'));
    const write =
      'n=0; while sleep 0.5; do n=$((n + 1)); psql -qc "insert into rows values ($n)" && echo $n; done';
    await withPsql(write, "--detach --name writer");
    await moreRowsThan(0);
  });

  afterAll(async () => {
    client?.close();
    await place.down();
  });

  it("loses no request or question, and replaces only containers that the plan announced", async () => {
    const [before, certificate] = [await containers(), await certificates()];
    await place.use();
    place.write(program);
    const announced = announcedIn((await project.plan()).text);
    const changed = announced.map(
      (one) => /(?:service|balancer)-(.+)_resource/.exec(one)?.[1] ?? one,
    );
    expect(changed.filter((name) => !mayChange.some((one) => one === name))).toEqual([]);

    const host = lab.host("h2").address;
    const load = {
      listeners: {
        HTTP: { host, port: 8080 },
        HTTPS: { host, port: 443, tls: { servername: shopDomain, ca: [shop.root] } },
        TCP: { host, port: 7000 },
      },
      nodes: lab.hosts.map(({ address }) => address),
      name: "directory.service.consul",
    };
    const losses = await underLoad(load, async () => expectDone(await project.apply()));

    expect(losses).toEqual({ lost: [], repeated: [] });
    const isKept = (line: string) => !changed.some((name) => line.startsWith(`/covey-${name}.`));
    expect((await containers()).filter(isKept)).toEqual(before.filter(isKept));
    expect(await certificates()).toBe(certificate);
    expect((await (await api()).status()).version).toBe(version);
    expectDone(await project.plan());
  });

  it("has every row whose commit was confirmed, and takes more", async () => {
    await moreRowsThan((await confirmedRows()).length);
    const confirmed = await confirmedRows();
    const stored = (await withPsql('psql -Atc "select n from rows"')).split("\n");
    expect(confirmed.filter((row) => !stored.includes(row))).toEqual([]);
  });

  it("has the runs from before, and runs dependent jobs", async () => {
    expect(await (await api()).runs("long")).toMatchObject([{ state: "running", attempts: [{}] }]);
    await (await api()).startRun("report", { key: "new" });
    await runsIn(await api(), "mail", "succeeded", 2);
  });

  it("has the files of each volume, and restores the backup that the release made", async () => {
    for (const form of forms)
      expect(await shop.inVolume(form, "cat note")).toBe("backed up\nlater\n");
    await place.covey("volumes", "restore", "image", "--backup", "latest");
    expect(await waitFor("the task", patience, () => shop.inVolume("image", "cat note"))).toBe(
      "backed up\n",
    );
  });
});
