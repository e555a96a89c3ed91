import { spawn } from "node:child_process";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { coveyDir } from "../../paths";
import { pythonWith } from "../../python-environment";
import { waitFor } from "../../wait";
import type { Lab } from "../lab";
import type { LabHost } from "../lab-host";
import { NetworkNamespace } from "../network-namespace";
import { type Instance, Instances } from "./instances";
import { ensureAwsProviders } from "./providers";

const port = 4566;
const lookEveryMs = 250;
const callWithinMs = 60_000;
/** The last numbers of addresses in the lab's network. */
const numbers = { firstPublic: 201, publicCount: 24, laptop: 250 };

interface Contents {
  readonly instances: readonly Instance[];
  /** The ids of everything in the region, also of the default VPC. */
  readonly things: readonly string[];
}

/**
 * An account of AWS in a lab: moto answers Terraform's real provider, and each instance is a host.
 * Its public addresses are private ones of the lab's network. moto, the hosts and `laptop` have no
 * route beyond the lab.
 */
export class AwsAccount {
  readonly region = "eu-central-1";
  /**
   * Run Terraform and `covey` here. They also try the instances' private addresses, which this
   * machine would send to its default route.
   */
  readonly laptop: NetworkNamespace;
  readonly #hosts: Instances;
  readonly #ending = new AbortController();
  #watching: Promise<void> | undefined;
  #looking = Promise.resolve();

  /** @param lab its own hosts stand for other machines of the Internet */
  constructor(
    private readonly lab: Lab,
    diskMib = 8192,
  ) {
    this.laptop = new NetworkNamespace(join(lab.folder, "laptop.net"));
    this.#hosts = new Instances(lab, diskMib);
  }

  /** The API of EC2, for the laptop, the instances and this machine. */
  get endpoint(): string {
    return `http://${this.lab.plan.registry}:${port}`;
  }

  /** Variables that lead Terraform to the providers and to this account, and nowhere else. */
  get environment(): Record<string, string> {
    return {
      TF_CLI_CONFIG_FILE: this.#path("terraform.rc"),
      AWS_ENDPOINT_URL: this.endpoint,
      AWS_EC2_METADATA_DISABLED: "true",
      AWS_ACCESS_KEY_ID: "lab",
      AWS_SECRET_ACCESS_KEY: "lab",
      AWS_CONFIG_FILE: "/dev/null",
      AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
      NO_PROXY: "*",
      no_proxy: "*",
    };
  }

  /** Call it when the lab is up, and `close` before the lab goes down. */
  async open(): Promise<void> {
    const mirrors = [join(coveyDir, "mirror"), await ensureAwsProviders()].map(
      (path) => `  filesystem_mirror {\n    path = ${JSON.stringify(path)}\n  }\n`,
    );
    const settings = `disable_checkpoint = true\nprovider_installation {\n${mirrors.join("")}}\n`;
    writeFileSync(this.#path("terraform.rc"), settings);
    const { lan, plan } = this.lab;
    const addresses = Array.from(
      { length: numbers.publicCount },
      (_, index) => `${plan.network}.${numbers.firstPublic + index}`,
    );
    this.#hosts.createEdge(addresses);
    this.laptop.create();
    lan.connect(this.laptop, "laptop", `${plan.network}.${numbers.laptop}`);
    // The switch drops packets for private addresses, as the Internet would.
    this.laptop.run("ip", "route", "add", "10.0.0.0/8", "via", plan.registry);
    await this.#startMoto(addresses);
    this.#watching = this.#watch();
  }

  async contents(): Promise<Contents> {
    return JSON.parse(await this.#ask("/lab")) as Contents;
  }

  /** @throws Error if no instance has this tag `Name` */
  async instance(name: string): Promise<Instance & { readonly host: LabHost }> {
    const found = (await this.contents()).instances.find((one) => one.name === name);
    if (!found) throw new Error(`the account has no instance '${name}'`);
    return { ...found, host: this.#hosts.hostOf(found.id) };
  }

  /** Calls an action of EC2, such as `StopInstances`, and waits until the hosts have followed. */
  async call(action: string, parameters: Readonly<Record<string, string>>): Promise<void> {
    // moto finds the service and the region by this header.
    const authorization = `AWS4-HMAC-SHA256 Credential=lab/20270101/${this.region}/ec2/aws4_request`;
    const body = new URLSearchParams({ Action: action, Version: "2016-11-15", ...parameters });
    await this.#ask("/", { method: "POST", headers: { authorization }, body });
    await this.followed();
  }

  /** These actions of EC2 fail until the next call. */
  async refuse(actions: readonly string[]): Promise<void> {
    await this.#ask("/lab", { method: "PUT", body: JSON.stringify(actions) });
  }

  /** Waits until each host has its instance's state. @throws the first error of any host so far */
  async followed(): Promise<void> {
    await this.#look();
    await this.#hosts.settled();
    if (this.#hosts.faults.length > 0) throw this.#hosts.faults[0];
  }

  /** The lab's `down` then removes moto and the hosts. */
  async close(): Promise<void> {
    this.#ending.abort();
    await this.#watching;
    await this.#hosts.settled();
    await this.laptop.endProcesses();
  }

  async #watch(): Promise<void> {
    while (!this.#ending.signal.aborted) {
      await this.#look();
      await sleep(lookEveryMs);
    }
  }

  /** One look at a time, so that an earlier answer never follows a later one. */
  #look(): Promise<void> {
    this.#looking = this.#looking
      .then(async () => {
        // A connection times out while this process sets up a host's network on a busy machine.
        const { instances } = await waitFor("moto to answer", callWithinMs, () => this.contents());
        this.#hosts.follow(instances);
      })
      .catch((error: unknown) => {
        this.#hosts.faults.push(error);
      });
    return this.#looking;
  }

  async #startMoto(publicAddresses: readonly string[]): Promise<void> {
    const python = await pythonWith("moto[ec2]==5.2.7", "flask", "flask-cors");
    const words = [this.lab.plan.registry, String(port), this.region, ...publicAddresses];
    const script = join(__dirname, "account.py");
    const [program, ...args] = this.lab.lan.network.command(python, script, ...words);
    const log = openSync(this.#path("moto.log"), "a");
    const env = { PATH: process.env["PATH"], MOTO_AMIS_PATH: join(__dirname, "images.json") };
    spawn(program, args, { env, stdio: ["ignore", log, log] }).unref();
    closeSync(log);
    const explain = (): string => readFileSync(this.#path("moto.log"), "utf8").slice(-2000);
    const patience = { deadlineMs: 120_000, everyMs: lookEveryMs, explain };
    await waitFor("moto to answer", patience, () => this.contents());
  }

  async #ask(path: string, request: RequestInit = {}): Promise<string> {
    const signal = AbortSignal.timeout(callWithinMs);
    const answer = await fetch(this.endpoint + path, { ...request, signal });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`moto answers ${answer.status}: ${text}`);
    return text;
  }

  #path(name: string): string {
    return join(this.lab.folder, name);
  }
}
