import { run } from "../../../scripts/command";
import type { Lab } from "../../../scripts/lab/lab";

const deadlineMs = 900_000;

/**
 * Lets all hosts pull images of the lab's registry before a deploy. The hosts share the processors of
 * one machine, so unpacking large images can take longer than a deploy waits.
 */
export async function pullEverywhere(lab: Lab, images: readonly string[]): Promise<void> {
  await Promise.all(
    lab.hosts.map(async (host) => {
      for (const image of images) {
        const pull = ["docker", "pull", "--quiet", `${lab.state.registry}/${image}`];
        const [program, ...words] = host.enterCommand(pull);
        await run(program, words, { deadlineMs });
      }
    }),
  );
}
