/** The props `env`, `secretEnv` and `secrets`. */
import { type Fields, filled, type Value } from "../../../contract/text/typescript";
import { provisionLimits, taskLimits } from "../../../model/task/limits";
import { secretName } from "../../../model/task/provision";
import type { Member } from "./member";
import { type Context, pathFrom } from "./context";
import type { Grant } from "./load/model";

export function environmentFields(context: Context, member: Member): Fields {
  const { service, notes } = member;
  for (const { text } of service.missingEnvFiles)
    notes.todo(
      "env_file",
      `${pathFrom(context.folder, text)} does not exist: add it and import again`,
    );
  const unset = [...service.environment].filter(([, text]) => !text).map(([name]) => name);
  if (unset.length > 0)
    notes.add("environment", `not set, and so left out as in Compose: ${abridged(unset)}`);
  const given = [...service.environment].flatMap(([name, text]) =>
    text ? [[name, text] as const] : [],
  );
  for (const [name] of given.filter(([, { text }]) => /\{\{ *\.(?:Node|Task|Service)\./.test(text)))
    notes.todo(name, "only Swarm fills in such a template");
  const all = Object.entries(context.texts.fields(member, given));
  const secrets = Object.fromEntries(
    service.secrets.flatMap((one) => secretOf(context, member, one)),
  );
  // Any other stays in env, where Terraform hides it but the cluster shows it.
  const hidden = all
    .filter(([name, value]) => typeof value !== "string" && secretName.regex.test(name))
    .filter(([name]) => !Object.hasOwn(secrets, name))
    .slice(0, Math.max(0, provisionLimits.secrets - service.secrets.length));
  const env = all.filter((one) => !hidden.includes(one));
  for (const [name] of env.filter(([, value]) => typeof value !== "string"))
    notes.add(name, "it does not fit secretEnv, so whoever may read the service sees it");
  if (env.length > taskLimits.envEntries)
    notes.todo(
      "environment",
      `it has ${env.length} variables, and a deploy refuses more than ${taskLimits.envEntries}: remove those that the program does not read, or move some into a file`,
    );
  return {
    env: filled(Object.fromEntries(env)),
    secretEnv: filled(Object.fromEntries(hidden)),
    secrets: filled(secrets),
    secretAccess: filled({ owner: service.secrets.find(({ uid }) => uid !== undefined)?.uid }),
  };
}

/** A large product passes on hundreds of optional variables. */
function abridged(names: readonly string[]): string {
  const most = 8;
  const rest = names.length > most ? ` and ${names.length - most} more` : "";
  return `${names.slice(0, most).join(", ")}${rest}`;
}

function secretOf(context: Context, member: Member, grant: Grant): [string, Value][] {
  const { source, target, gid, mode } = grant;
  const key = `secrets ${source}`;
  const below = target.replace(/^\/run\/secrets\//, "");
  const name = [below, source].find((one) => secretName.regex.test(one));
  if (name !== below)
    member.notes.todo(key, `Covey has secrets only as files in /run/secrets, not at ${target}`);
  if (gid !== undefined || mode !== undefined)
    member.notes.add(key, "secretAccess sets one owner and one mode for all secrets");
  return name === undefined ? [] : [[name, valueOf(context, source)]];
}

function valueOf({ project, program, survey, folder, texts }: Context, name: string): Value {
  const { file, content } = project.secrets.get(name) ?? {};
  const value = file ? survey.look(file.text)?.texts?.[0] : content?.text;
  const source = file ? `the content of ${pathFrom(folder, file.text)}` : `the secret ${name}`;
  return value
    ? program.secret(name, source, value, `secret ${name}`)
    : texts.withoutValue(`secret ${name}`, name, source);
}
