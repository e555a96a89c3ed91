import { TaskRefused } from "../refusal";

/** The limit for the name of a container. */
const longest = 200;

/**
 * Makes the kernel's task id. A Mesos task id is unique only in its framework, and may contain
 * nearly any character. The kernel's id is unique in the cluster, and is part of a container's
 * name. So the framework's id is put first, and characters that a name cannot have are written as
 * `_xHEX_`. `mesosTaskId` (model) reverses this. Throws TaskRefused.
 */
export function kernelTaskId(framework: string, taskId: string): string {
  // Follows src/common/validation.cpp, `validateID`.
  if (taskId === "" || taskId === "." || taskId === ".." || /[/\\\p{Cc}]/u.test(taskId))
    throw new TaskRefused(
      "task_id must not be empty, '.' or '..', nor hold '/', '\\' or control characters",
    );
  const id = `${framework}.${taskId.replaceAll(/_(?=x)|[^A-Za-z0-9._-]/gu, escaped)}`;
  if (id.length <= longest) return id;
  throw new TaskRefused(
    `task_id is too long: with the framework's id, and characters other than A-Z, a-z, 0-9, '.', '_' and '-' written as _xHEX_, it has ${id.length} characters, but the name of a container may have at most ${longest}`,
  );
}

function escaped(character: string): string {
  return `_x${Buffer.from(character).toString("hex")}_`;
}
