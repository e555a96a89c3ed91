import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Duration, Host, Schedule, Size } from "./index";
import type { JobProps } from "./index";

type Resources = Record<string, Record<string, unknown>>;

function synthesized(declare: (cluster: Cluster) => void): Record<string, Resources> {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1 });
  declare(cluster);
  cluster.addNode("a", Host.local());
  const { resource } = JSON.parse(Testing.synth(stack)) as { resource: Record<string, Resources> };
  return resource;
}

function jobWith(props: Omit<JobProps, "image">): Record<string, unknown> | undefined {
  const { covey_job: jobs } = synthesized((cluster) =>
    cluster.addJob("nightly", { image: "etl:4", ...props }),
  );
  return Object.values(jobs ?? {})[0];
}

describe("a job", () => {
  it("says in Terraform what its props say", () => {
    const job = jobWith({
      memory: Size.mebibytes(128),
      env: { MODE: "full" },
      command: ["load"],
      schedule: Schedule.cron("0 2 * * *", "Europe/Berlin"),
      retries: 2,
      retryDelay: Duration.seconds(30),
      timeout: Duration.minutes(30),
      overlap: "queue",
      missed: "none",
      missedWithin: Duration.hours(1),
      mayRepeat: true,
      parallel: 8,
      keep: { runs: 50, outputKiB: 64 },
      notify: { url: "https://hooks.example/T0", lateAfter: Duration.hours(4) },
    });
    expect(job).toMatchObject({
      name: "nightly",
      image: "etl:4",
      memory_mib: 128,
      env: { MODE: "full" },
      schedule: "0 2 * * *",
      time_zone: "Europe/Berlin",
      command: ["load"],
      retries: 2,
      retry_delay_ms: 30_000,
      timeout_ms: 1_800_000,
      overlap: "queue",
      missed: "none",
      missed_within_ms: 3_600_000,
      may_repeat: true,
      parallel: 8,
      keep: { runs: 50, output_kib: 64 },
      notify: { url: "https://hooks.example/T0", late_after_ms: 14_400_000 },
    });
  });

  it("leaves to the provider what is not said", () => {
    const names = Object.keys(jobWith({}) ?? {});
    expect(names.filter((name) => /schedule|after|retr|miss|overlap|keep/.test(name))).toEqual([]);
  });

  it("follows jobs by name, and is created after those of this program", () => {
    const { covey_job: jobs = {} } = synthesized((cluster) => {
      const ingest = cluster.addJob("ingest", { image: "etl:4" });
      cluster.addJob("report", { image: "report:9", after: [ingest, "elsewhere"] });
    });
    const report = Object.values(jobs).find(({ name }) => name === "report");
    expect(report).toMatchObject({
      after: ["ingest", "elsewhere"],
      depends_on: [
        expect.stringMatching(/^covey_job\..*ingest/),
        expect.stringMatching(/^covey_node\./),
      ],
    });
  });

  it("runs before the updates of a service, which is created after it", () => {
    const { covey_service: services = {} } = synthesized((cluster) => {
      const migrate = cluster.addJob("migrate", { image: "shop:7" });
      cluster.addService("shop", { image: "shop:7", beforeUpdate: migrate, rollback: false });
    });
    expect(Object.values(services)[0]).toMatchObject({
      before_update: "migrate",
      rollback: false,
      depends_on: [expect.stringMatching(/^covey_job\./), expect.stringMatching(/^covey_node\./)],
    });
  });

  it("is refused if its props contradict each other, or its name is taken", () => {
    expect(() => jobWith({ schedule: Schedule.cron("@daily"), after: ["ingest"] })).toThrow(
      "job 'nightly': schedule is '@daily', but after names other jobs; leave out one of the two",
    );
    expect(() => jobWith({ retries: -1 })).toThrow(
      "job 'nightly': retries is -1, must be a whole number, 0 or more",
    );
    expect(() => jobWith({ port: 0.5 })).toThrow("job 'nightly': port 'main' is 0.5");
    const twice = (cluster: Cluster): void => {
      cluster.addJob("nightly", { image: "a" });
      cluster.addJob("nightly", { image: "b" });
    };
    expect(() => synthesized(twice)).toThrow("already has a job 'nightly'");
  });
});

describe("a schedule", () => {
  it.each([
    [Schedule.daily("02:30", "Europe/Berlin"), "30 2 * * *", "Europe/Berlin"],
    [Schedule.daily("0:05"), "5 0 * * *", undefined],
    [Schedule.every(Duration.minutes(15)), "R//PT900S", undefined],
    [Schedule.repeat("R3/2026-01-01T02:00:00/P1D", "UTC"), "R3/2026-01-01T02:00:00/P1D", "UTC"],
  ])("%j", (schedule, text, timeZone) => {
    expect(schedule).toEqual({ text, timeZone });
  });

  it("needs a time of the day, or a distance of whole seconds", () => {
    for (const time of ["24:00", "2", "02:60", "2 pm"])
      expect(() => Schedule.daily(time)).toThrow('must be hours and minutes, such as "02:00"');
    for (const ms of [0, 1500])
      expect(() => Schedule.every(Duration.milliseconds(ms))).toThrow("a whole number of seconds");
  });
});

it("a duration is a whole number of milliseconds", () => {
  expect(Duration.seconds(0.57).toMilliseconds()).toBe(570);
  expect(Duration.days(1.5).toMilliseconds()).toBe(129_600_000);
  expect(() => Duration.milliseconds(0.5)).toThrow(
    "Duration.milliseconds(0.5): must be 0 or more, and a whole number of milliseconds",
  );
  expect(() => Duration.hours(-1)).toThrow("Duration.hours(-1)");
});

it("dependsOn orders the deploy of services and jobs", () => {
  const { covey_job: jobs = {}, covey_service: services = {} } = synthesized((cluster) => {
    const db = cluster.addService("db", { image: "db" });
    const migrate = cluster.addJob("migrate", { image: "app", runOnDeploy: true, dependsOn: [db] });
    cluster.addService("app", { image: "app", dependsOn: [migrate] });
  });
  const idOf = (all: Resources, name: string): string =>
    Object.keys(all).find((id) => all[id]?.["name"] === name) ?? "";
  const migrate = jobs[idOf(jobs, "migrate")];
  expect(migrate?.["run_on_deploy"]).toBe(true);
  expect(migrate?.["depends_on"]).toContain(`covey_service.${idOf(services, "db")}`);
  expect(services[idOf(services, "app")]?.["depends_on"]).toContain(
    `covey_job.${idOf(jobs, "migrate")}`,
  );
});
