/** Developers mount their source code over its copy in the image, to see changes without a build. */
import { join, posix } from "node:path";
import { type Context, isWithin, pathFrom } from "../context";
import type { Images } from "../images";
import type { Mount, Service } from "../load/model";
import type { Found, Survey } from "../survey";

const code =
  /\.(?:[cm]?[jt]sx?|py|rb|erb|php|go|rs|java|kt|scala|cs|exs?|c|cpp|h|sh|pl|vue|svelte|s?css)$/;

/** Whether the mount holds source code that the service's image has at that very path. */
export function isBuiltIn(
  { survey }: Context,
  service: Service,
  mount: Mount,
  images: Images,
): boolean {
  const path = mount.source?.text ?? "";
  const folder = images.buildOf(service)?.context.text;
  const found = survey.look(path);
  if (folder === undefined || found?.kind !== "folder" || !isWithin(folder, path)) return false;
  const isCopied = images.copiesOf(service).some(({ source, target }) => {
    const from = join(folder, source);
    return isWithin(from, path) && posix.resolve(target, pathFrom(from, path)) === mount.target;
  });
  return isCopied && (path === folder || isCode(found)) && !mayBeIgnored(survey, folder, path);
}

function isCode({ files = [] }: Found): boolean {
  return files.filter((one) => code.test(one)).length * 2 > files.length;
}

/** A rough reading of `.dockerignore`: a line has one of the path's names. */
function mayBeIgnored(survey: Survey, folder: string, path: string): boolean {
  const ignored = survey.text(join(folder, ".dockerignore"))?.split(/[\s/]+/) ?? [];
  return pathFrom(folder, path)
    .split("/")
    .slice(1)
    .some((name) => ignored.includes(name));
}
