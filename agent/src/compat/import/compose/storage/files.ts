/** The prop `files`: the text files that a service mounts, and its configs. */
import { call, type Fields, type Value } from "../../../../contract/text/typescript";
import { provisionLimits } from "../../../../model/task/limits";
import { type Context, isWithin, pathFrom } from "../context";
import type { Grant } from "../load/model";
import type { Member } from "../member";
import type { Fate } from "./fate";

export function filesOf(context: Context, member: Member, fates: readonly Fate[]): Fields {
  const { survey, folder, project } = context;
  const room = { files: provisionLimits.files, bytes: provisionLimits.secretsAndFilesBytes } as {
    files: number;
    bytes: number;
  };
  const from = (path: string, target: string, options?: Fields): Value => {
    const texts = survey.look(path)?.texts ?? [];
    const bytes = Buffer.byteLength(texts.join(""));
    if (texts.length > room.files || bytes > room.bytes) {
      member.notes.todo(target, "the service's files exceed their limit: put this into the image");
      return undefined;
    }
    room.files -= texts.length;
    room.bytes -= bytes;
    return call("File.from", pathFrom(folder, path), options);
  };
  const mounted = fates
    .filter(({ kind }) => kind === "files")
    .map(({ source, mount: { target } }) => [target, from(source, target)] as const);
  const configs = member.service.configs.map((grant) => {
    const { file, content } = project.configs.get(grant.source) ?? {};
    const holds = ({ kind, mount }: Fate) =>
      ["volume", "node"].includes(kind) && isWithin(mount.target, grant.target);
    if (fates.some(holds))
      member.notes.todo(
        `configs ${grant.source}`,
        "files cannot be in a volume: list it under volumes, and import again",
      );
    const options = configOptions(context, member, grant);
    if (file) return [grant.target, from(file.text, grant.target, options)] as const;
    const text = content && context.texts.fields(member, [["content", content]])["content"];
    return [grant.target, options && content ? call("File.text", text, options) : text] as const;
  });
  return Object.fromEntries([...mounted, ...configs]);
}

function configOptions(
  context: Context,
  { notes }: Member,
  { source, uid, gid, mode }: Grant,
): Fields | undefined {
  const { project, survey, folder } = context;
  const { file, content } = project.configs.get(source) ?? {};
  const key = `configs ${source}`;
  if (!file && !content) notes.todo(key, "it is external: add its text to files");
  if (file && !survey.look(file.text)?.texts)
    notes.todo(key, `${pathFrom(folder, file.text)} does not exist, or is binary or too large`);
  if (uid ?? gid) notes.add(key, "the file belongs to the container's user");
  return mode === undefined ? undefined : { mode: (mode & 0o777).toString(8).padStart(3, "0") };
}
