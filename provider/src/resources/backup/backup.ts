import {
  snakeCase,
  backupJob,
  backupProblems,
  digestedText,
  secretPurpose,
  clusterBackupInputFields as fields,
} from "@covey/agent/contract";
import type { RepositoryView } from "@covey/agent/contract";
import { type Model, withProviderData } from "../../plugin";
import { plannedId } from "../declared";
import { singleOperations, type SingleResource } from "../declared-resource";
import { attributesOf, withMore } from "../defined/attributes";
import { inputOf, modelOf } from "../defined/convert";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import { digestOf } from "../service/provision-input";
import { constraintValues } from "../service/rules";
import { serviceSchema } from "../service/schema";
import { warnOfNewPassword } from "./password";

/** A cluster has one such setting. */
const name = "backup";

const defined = attributesOf(fields);

const schema = {
  description:
    "Regular backups of the cluster's own state, its join key and its built images, to a restic repository. A cluster has at most one. Import it with the ID `backup`; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: serviceSchema.attributes.id,
    cluster: serviceSchema.attributes.cluster,
    ...defined,
    constraints: withMore(defined.constraints, { validators: [constraintValues] }),
  },
} as const;

type BackupModel = Model<typeof schema>;

/** The cluster shows only digests of secrets. One that differs from the state's reads as empty. */
function refreshed({ spec, digests }: RepositoryView, state: BackupModel): BackupModel {
  const checked = (secret: string, value: string): string =>
    digests[secret] ===
    digestOf(state.cluster, digestedText(backupJob, secretPurpose.secret(secret), value))
      ? value
      : "";
  const credentials = Object.entries(state.credentials ?? {}).map(
    ([key, value]) => [key, checked(key, value)] as const,
  );
  return {
    ...state,
    ...modelOf(fields, spec, state),
    password: checked("password", state.password),
    join_key: checked("join-key", state.join_key),
    credentials: state.credentials && Object.fromEntries(credentials),
    notify: state.notify,
  };
}

export const backup: SingleResource<RepositoryView, BackupModel> = {
  noun: "Setting",
  undo: () => "DELETE /v1/backup/repository of the cluster's API",
  find: async (client, _name, call) => (await client.backup(call)).repository,
  remove: (client) => client.deleteRepository(),
  put: (plan, send) =>
    send((client, call) => client.putRepository(inputOf(fields, plan), call)).then(() => plan),
  refreshed,
  imported: ({ spec }, place) => ({
    ...modelOf(fields, spec, null),
    ...place,
    password: "",
    join_key: "",
  }),
};

/** The resource `covey_backup`. A write is done when the cluster has stored it and has begun a backup. */
export const backupResource = withProviderData<ProviderData>().resource({
  type: "covey_backup",
  schema,
  ...singleOperations(name, backup),

  modifyPlan({ diagnostics }, { planned, prior }) {
    warnOfNewPassword({ diagnostics }, "the cluster", planned, prior);
    const said = { ...planned, id: "", cluster: "", join_key: "" };
    for (const { path, message } of allKnown(said) ? backupProblems(inputOf(fields, said)) : [])
      diagnostics.error("Invalid backup settings", `${snakeCase(path.join("."))}: ${message}.`);
    return { ...planned, id: plannedId({ name, cluster: planned.cluster }) };
  },
});
