/**
 * Remembers which stack has created which thing. The provider writes these records and obeys them.
 * They restrict nobody else: the rights of principals do that.
 */
import { type OwnedKind, type Owner, ownerSchema, type OwnersView } from "../../contract/owner";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { text } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { everyRole } from "../../model/principal";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { ControlError } from "../../ports/control";
import type {
  BuiltInFramework,
  Framework,
  FrameworkHost,
  FrameworkRequest,
} from "../../ports/framework";
import { type RecordKind, RecordReader } from "../kit/record-reader";

/** undefined removes the record. Throws ControlError. */
type SetOwner = (kind: OwnedKind, name: string, owner: Owner | undefined) => Promise<void>;

/** There is a command for each right, because a command has one rule. */
interface OwnersCommands {
  owners(): Promise<OwnersView>;
  readonly setServiceOwner: SetOwner;
  readonly setJobOwner: SetOwner;
  readonly setVolumeOwner: SetOwner;
  readonly setImageOwner: SetOwner;
  readonly setSettingOwner: SetOwner;
}

const commandFor: Readonly<Record<OwnedKind, Exclude<keyof OwnersCommands, "owners">>> = {
  service: "setServiceOwner",
  job: "setJobOwner",
  volume: "setVolumeOwner",
  image: "setImageOwner",
  role: "setSettingOwner",
  framework: "setSettingOwner",
  notify: "setSettingOwner",
  backup: "setSettingOwner",
};

const nameMax = 255;
const about = (_kind: string, name: string): string => name;
const doing = (kind: string, name: string): string => `set the owner of ${kind} '${name}'`;

export const ownersFramework: BuiltInFramework<OwnersCommands> = {
  name: "owners",
  rules: {
    owners: {
      right: "read",
      only: (all, sees) =>
        Object.fromEntries(
          Object.entries(all).filter(([key]) => sees(key.slice(key.indexOf("/") + 1))),
        ),
      role: "services",
      doing: () => "see which stack owns what",
    },
    setServiceOwner: { right: "launch", about, role: "services", doing },
    setJobOwner: { right: "launch", about, role: "jobs", doing },
    setVolumeOwner: { right: "launch", about, role: "volumes", doing },
    setImageOwner: { right: "launch", about, role: "images", doing },
    setSettingOwner: { right: "operate", role: everyRole, doing },
  },
  routes: [
    serve(api.owners, (commands) => commands.owners()),
    serve(api.putOwner, (commands, request) =>
      setOwner(commands, request, request.body(ownerSchema, "the owner")),
    ),
    serve(api.deleteOwner, (commands, request) => setOwner(commands, request, undefined)),
  ],
};

function setOwner(commands: OwnersCommands, request: FrameworkRequest, owner: Owner | undefined) {
  const [kind, name] = [request.part("kind"), request.part("name")];
  if (!isKind(kind))
    throw new ControlError(
      "invalid",
      `'${kind}' has no owner: use one of ${Object.keys(commandFor).join(", ")}`,
    );
  if (name.length === 0 || name.length > nameMax)
    throw new ControlError("invalid", `the name in the path must have 1 to ${nameMax} characters`);
  return commands[commandFor[kind]](kind, name, owner);
}

function isKind(word: string): word is OwnedKind {
  return Object.hasOwn(commandFor, word);
}

const ownerRecords: RecordKind<Owner> = {
  framework: ownersFramework.name,
  folder: "of/",
  read: (value) => readStored({ id: text({}), stack: text({}) }, value),
  effect: "it belongs to every stack that has it in its state",
};

/** The name of a role may have slashes and dots, which the store would read as a path. */
const keyOf = (kind: string, name: string): string =>
  `${ownerRecords.folder}${kind}/${encodeURIComponent(name).replaceAll(".", "%2E")}`;

export class OwnersFramework implements Framework<OwnersCommands> {
  readonly commands: OwnersCommands;

  constructor(private readonly host: FrameworkHost) {
    const reader = new RecordReader(host, ownerRecords);
    const set: SetOwner = (...given) => this.set(...given);
    this.commands = {
      async owners() {
        const { found } = await reader.read();
        return Object.fromEntries([...found].map(([key, one]) => [decodeURIComponent(key), one]));
      },
      setServiceOwner: set,
      setJobOwner: set,
      setVolumeOwner: set,
      setImageOwner: set,
      setSettingOwner: set,
    };
  }

  desired(): SchedulerCall[] {
    return [];
  }

  private async set(kind: OwnedKind, name: string, owner: Owner | undefined): Promise<void> {
    await this.host.records.write(new Map([[keyOf(kind, name), owner && JSON.stringify(owner)]]));
  }
}
