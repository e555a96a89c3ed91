/**
 * Composition root of `covey scheduler`: runs the services framework in its own process, beside the
 * one in the master.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "commander";
import type { OutsideFramework } from "../compat/mesos/client/outside-framework";
import {
  addConnectionOptions,
  connect,
  lastingReach,
  type ConnectionOptions,
} from "../cli/connection";
import { durationOption } from "../cli/flag-values";
import { processTerminal } from "../cli/terminal";
import type { ServiceView } from "../contract/index";
import { sameSpec } from "../frameworks/services/versions/version";
import type { ServiceSpec } from "../model/service";
import type { Log } from "../ports/log";
import type { Services, ServicesFile } from "./services-file";

interface SchedulerOptions extends ConnectionOptions {
  readonly name: string;
  readonly role: string;
  readonly failover: number;
}

/** How often the file and the state of its services are checked. */
const lookMs = 1000;

export function registerScheduler(program: Command): void {
  const command = program
    .command("scheduler <file>")
    .description(
      "keep the services in a JSON file running, as a separate framework that can run on any machine",
    )
    .requiredOption(
      "--name <id>",
      "the framework's id, by which it finds its tasks after a restart",
    )
    .option("--role <role>", "the role whose share of the cluster it uses", "*")
    .addOption(
      durationOption(
        "--failover",
        "how long its tasks keep running while the framework is disconnected",
        { preset: "7d", most: "36500d" },
      ),
    );
  addConnectionOptions(command).action((file: string, options: SchedulerOptions) =>
    runScheduler(file, options),
  );
}

async function runScheduler(file: string, options: SchedulerOptions): Promise<void> {
  const { endpoints, ...reach } = lastingReach(options, processTerminal).reach;
  const { createLog } = await import("../adapters/log/log.js");
  const { systemClock: clock } = await import("../adapters/system/clock.js");
  const { systemRandom: random } = await import("../adapters/system/random.js");
  const { OutsideFramework } = await import("../compat/mesos/client/outside-framework.js");
  const { SchedulerHttp } = await import("../compat/mesos/client/scheduler-http.js");
  const { frameworkInfo, SchedulerLink } = await import("../compat/mesos/client/scheduler-link.js");
  const { ServicesFramework, servicesFramework } =
    await import("../frameworks/services/services.js");
  const { ServicesFile } = await import("./services-file.js");
  const log = createLog({ level: "info", name: options.name });
  const { token } = reach;
  const client = connect(options, processTerminal);
  const watch = new ServicesFile(file, token, log);
  const first = watch.read();
  const framework = new OutsideFramework(
    {
      clock,
      random,
      log,
      send: (call) => link.send(call),
      why: () => client.whyFramework(options.name),
      supply: () => client.supplyOf(options.name),
    },
    { ...servicesFramework, begin: (host) => new ServicesFramework(host) },
  );
  const info = frameworkInfo({ ...options, failoverSeconds: options.failover });
  const link = new SchedulerLink(
    { clock, log, http: new SchedulerHttp(reach) },
    { endpoints, framework: info },
    {
      event: (event) => framework.event(event),
      lost: () => framework.lost(),
      ended: (reason) => {
        log.error("the cluster refused the framework", { reason });
        process.exit(1);
      },
    },
  );
  framework.want(first);
  link.start();
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => {
      log.info("scheduler stops; its tasks keep running", {
        signal,
        failoverSeconds: options.failover,
      });
      link.stop();
      process.exit(0);
    });
  await follow(framework, first, watch, new Journal(framework, log));
}

/** Runs forever, which also keeps the process alive. */
async function follow(
  framework: OutsideFramework,
  first: Services,
  watch: ServicesFile,
  journal: Journal,
): Promise<void> {
  let before = first;
  for (;;) {
    const services = watch.changed();
    if (services) {
      await journal.foresee(changedIn(services, before));
      framework.want(services);
      before = services;
    }
    await journal.tell();
    await sleep(lookMs);
  }
}

function changedIn(services: Services, before: Services): ServiceSpec[] {
  return Object.values(services).filter((spec) => {
    const old = before[spec.name];
    return !old || !sameSpec(old, spec);
  });
}

/** Logs changes in the state of the services, each once. */
class Journal {
  private readonly said = new Map<string, string>();

  constructor(
    private readonly framework: OutsideFramework,
    private readonly log: Log,
  ) {}

  /** Logs where new services would go, before they are launched. */
  async foresee(specs: readonly ServiceSpec[]): Promise<void> {
    if (specs.length === 0) return;
    try {
      for (const { service, summary, nodes } of await this.framework.dryRun(specs))
        this.log.info("service is new or changed", { service, outlook: summary, nodes });
    } catch (error) {
      this.log.warn("cannot tell where services will go", { reason: String(error) });
    }
  }

  async tell(): Promise<void> {
    try {
      for (const view of await this.framework.views()) this.tellOf(view);
    } catch (error) {
      this.log.warn("cannot tell why a service has no place", { reason: String(error) });
    }
  }

  private tellOf({ spec, phase, problem, healthy, updated }: ServiceView): void {
    const { name: service, instances: wanted } = spec;
    const fields = { service, phase, wanted, healthy, updated, problem };
    const line = JSON.stringify(fields);
    if (this.said.get(service) !== line) this.log.info("service", fields);
    this.said.set(service, line);
  }
}
