import type { ServiceSpec } from "../../../model/service";
import { folderRefusal } from "../../../model/task/image-folders";
import { sleep } from "../../../ports/clock";
import { imageWantOf } from "../../../ports/containers";
import type { FrameworkHost } from "../../../ports/framework";
import type { AskFolders } from "../../../ports/image-folders";
import { tolerate } from "../../kit/unexpected";
import type { FoldersState } from "../state/service-state";

const failuresMost = 3;
const againMs = 1000;

/**
 * Carries out the request `folders`. A node that cannot tell holds nothing up: the successor's own
 * node checks the image anyway.
 */
export class FolderChecks {
  /** Each decision repeats the request until it is answered. */
  private readonly underWay = new WeakSet<ServiceSpec>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "log">,
    private readonly ask: AskFolders,
    private readonly answered: (spec: ServiceSpec, folders: FoldersState) => void,
  ) {}

  begin(spec: ServiceSpec, node: string): void {
    if (this.underWay.has(spec)) return;
    this.underWay.add(spec);
    void this.check(spec, node).then((folders) => {
      this.underWay.delete(spec);
      this.answered(spec, folders);
    });
  }

  private async check(spec: ServiceSpec, node: string): Promise<FoldersState> {
    for (let failures = 0; failures < failuresMost;) {
      const answer = await this.ask(node, imageWantOf(spec)).catch(
        tolerate(this.host, "asking for the folders of an image"),
      );
      if (answer && "folders" in answer) {
        const message = folderRefusal(answer.folders, spec);
        return { state: message === undefined ? "accepted" : "refused", message };
      }
      if (answer) this.answered(spec, { state: "pulling", message: answer.pulling });
      else if (++failures < failuresMost) await sleep(this.host.clock, againMs);
    }
    return { state: "accepted" };
  }
}
