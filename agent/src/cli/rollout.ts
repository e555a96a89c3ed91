import type { Command } from "commander";
import {
  formatTime,
  shortName,
  type CertificateView,
  type ServiceVersionView,
  type ServiceView,
} from "../contract/index";
import type { Question } from "./question";
import { cell, table } from "./table";
import { formatRelative } from "../contract/text/durations";

type Add = (name: string, text: string) => Command;
type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;

/** The commands that replace the instances of a service, and the list of its versions. */
export function registerRollout(add: Add, inquire: Inquire): void {
  inquire(
    add(
      "restart <service>",
      "replace all instances by a rolling update, to get a new build of a tag",
    ),
    ([name = ""]) => ({
      ask: (client, call) => client.restartService(name, call),
      show: ({ version }) => `${name} is being replaced by version ${version}\n`,
    }),
  );
  inquire(
    add("kill <task>", "stop one instance of a service without asking it; another takes its place"),
    ([task = ""]) => ({
      ask: async (client, call) => {
        // The id of an instance begins with the name of its service.
        await client.killInstance(task.replace(/\..*/, ""), task, call);
        return { task, killed: true };
      },
      show: () => `${task} is being stopped; its service starts another instance\n`,
    }),
  );
  inquire(
    add("promote <service>", "let the other instances follow a canary, without further trial"),
    ([name = ""]) => ({
      ask: (client, call) => client.promoteService(name, call),
      show: ({ version }) => `the other instances of ${name} follow to version ${version}\n`,
    }),
  );
  addRollback(add("rollback <service>", "roll back to the last good version"), inquire);
  addMaintenance(
    add("maintenance <service>", "let its domains show the page for maintenance, or end that"),
    inquire,
  );
  inquire(
    add("renew <service>", "order a new certificate for a load balancer or a service now"),
    ([name = ""]) => ({
      ask: (client, call) => client.renewCertificate(name, call),
      show: () => `a new certificate for ${name} is due; 'covey why ${name}' shows the outcome\n`,
    }),
  );
  inquire(
    add("history <service>", "list the last versions: who put them, when, and what changed"),
    ([name = ""]) => ({
      ask: (client, call) => client.serviceHistory(name, call),
      show: showHistory,
    }),
  );
}

function addMaintenance(command: Command, inquire: Inquire): void {
  command.addArgument(command.createArgument("<state>").choices(["on", "off"]));
  inquire(command, ([name = "", state]) => ({
    ask: (client, call) =>
      state === "on" ? client.beginMaintenance(name, call) : client.endMaintenance(name, call),
    show: ({ maintenance }) =>
      maintenance
        ? `the domains of ${name} answer 503 until 'covey maintenance ${name} off'; its instances run on\n`
        : `the domains of ${name} lead to its instances\n`,
  }));
}

function addRollback(command: Command, inquire: Inquire): void {
  command.option("--to <version>", "one of those that 'covey history' lists");
  inquire(command, ([name = ""]) => ({
    ask: (client, call) => client.rollbackService(name, { ...call, ...command.opts<To>() }),
    show: ({ version }) =>
      `${name} returns to version ${version}; the next plan of Terraform shows the difference\n`,
  }));
}

interface To {
  readonly to?: string;
}

function showHistory(versions: readonly ServiceVersionView[]): string {
  return table(
    ["VERSION", "PUT", "BY", "STATE", "IMAGE", "CHANGED", "NOTE"],
    versions.map(({ version, atMs, by, state, image, changed, note }) => [
      version,
      formatRelative(atMs, Date.now()),
      cell(by),
      state,
      shortName(image),
      cell(changed.join(", ")),
      cell(note),
    ]),
  );
}

/** For `covey why`: the last rollback, the domains and the certificate. Empty if there is none. */
export function showRollout({ rolledBack: back, routes, certificate }: ServiceView): string {
  const said = [
    ...(back
      ? [
          `version ${back.from} was rolled back ${formatRelative(back.atMs, Date.now())}: ${cell(back.why)}`,
        ]
      : []),
    ...(routes?.problem === undefined ? [] : [cell(routes.problem)]),
    ...(certificate ? [certificateSentence(certificate)] : []),
  ];
  return said.length === 0 ? "" : `\n${said.map((one) => `${one}\n`).join("")}`;
}

function certificateSentence(certificate: CertificateView): string {
  const { domains, notAfterMs, problem, nextMs, delivered } = certificate;
  const [first = "", ...others] = domains;
  const name = others.length === 0 ? first : `${first} and ${others.length} more`;
  const until =
    notAfterMs === undefined
      ? "there is none yet"
      : `${delivered ? "" : "not served yet, "}valid until ${formatTime(notAfterMs)}`;
  const why = problem === undefined ? "" : `: ${cell(problem)}`;
  const next =
    problem === undefined || nextMs === undefined
      ? ""
      : ` (next try ${formatRelative(nextMs, Date.now())})`;
  return `certificate of ${name}: ${until}${why}${next}`;
}
