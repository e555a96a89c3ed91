/** Reads Covey's output as a user does who knows nothing about Covey. It does no input or output. */

export interface Advice {
  /** The commands to type before the next deploy. */
  readonly commands: readonly string[];
  /** The command of that deploy, if the output names one. */
  readonly deploy: string | undefined;
}

const quotedCommand =
  /(?<!\w)'((?:\w+=\S+ )*(?:npx )?(?:covey|cdktf|cdktn|terraform|ssh-keygen|ssh-keyscan) [^']+)'(?<where> on )?/g;

/** Terraform's errors or warnings, each on one line, without the frame and the stack's name before it. */
export function diagnosticsOf(output: string, severity: "Error" | "Warning"): string[] {
  return [...output.matchAll(/╷([^╵]*)╵/g)]
    .map(([, box = ""]) => [...box.matchAll(/│(.*)/g)].map(([, line]) => line).join(" "))
    .map((text) => text.replaceAll(/\s+/g, " ").trim())
    .filter((text) => text.startsWith(`${severity}: `));
}

/** The errors of a deploy that has failed, or all of its output if Terraform did not frame any. */
export function complaintOf(output: string): string {
  return diagnosticsOf(output, "Error").join("\n") || output;
}

/**
 * The user pastes each command that stands in single quotes, once, in the order of the text. They
 * leave out a command that follows another by "or", and one that is meant for another machine.
 */
export function adviceIn(text: string): Advice {
  const all = text.split("\n").flatMap((line) => {
    const found = [...line.matchAll(quotedCommand)];
    return found
      .filter(({ index, groups }, at) => {
        const former = found[at - 1];
        const between = former ? line.slice(former.index + former[0].length, index) : "";
        return !groups?.["where"] && !/(,|^) or |[.;] (Or|Otherwise|otherwise)\b/.test(between);
      })
      .map(([, command = ""]) => command);
  });
  const isDeploy = (command: string) => /\bcdkt[fn] deploy\b/.test(command);
  return {
    commands: [...new Set(all)].filter((one) => !isDeploy(one)),
    deploy: all.find(isDeploy),
  };
}
