import { errorMessage } from "../../model/error-message";
import type { BuildReport, Recipe } from "../../model/image/build";
import { Semaphore } from "../../model/semaphore";
import type { BuildImage } from "../../ports/images";
import type { OwnBlobs } from "./own-blobs";

const rememberedAtMost = 16;

interface Build {
  readonly freshAs: string | undefined;
  report: BuildReport;
}

/** Builds images on this node, one at a time. Images with the same recipe share one build. */
export class Builds {
  private readonly known = new Map<string, Build>();
  private readonly turn = new Semaphore(1);

  constructor(
    private readonly build: BuildImage,
    private readonly blobs: Pick<OwnBlobs, "want" | "write">,
  ) {}

  /** A failure is told once, so that the next order tries again. */
  async obey(recipe: Recipe): Promise<BuildReport> {
    const key = JSON.stringify([recipe.files, recipe.args]);
    const before = this.known.get(key);
    if (before && (await this.isOutdated(before, recipe)) && this.known.get(key) === before)
      this.known.delete(key);
    const { report } = this.known.get(key) ?? this.begin(key, recipe);
    if (report.kind === "failed") this.known.delete(key);
    return report;
  }

  private async isOutdated({ report, freshAs }: Build, recipe: Recipe): Promise<boolean> {
    if (report.kind === "building") return false;
    if ((recipe.freshAs ?? freshAs) !== freshAs) return true;
    if (report.kind === "failed") return false;
    const held = await this.blobs.want([report.blob.digest]);
    return !held.some(({ digest }) => digest === report.blob.digest);
  }

  private begin(key: string, recipe: Recipe): Build {
    const step = "it waits for its turn";
    const build: Build = { freshAs: recipe.freshAs, report: { kind: "building", step } };
    const spent = [...this.known].find(([, { report }]) => report.kind !== "building");
    if (spent && this.known.size >= rememberedAtMost) this.known.delete(spent[0]);
    this.known.set(key, build);
    const told = (said: string): void => void (build.report = { kind: "building", step: said });
    this.turn
      .run(() => this.build(recipe, told, (data) => this.blobs.write(undefined, data)))
      .then(
        (built) => (build.report = { kind: "built", ...built }),
        (error: unknown) => (build.report = { kind: "failed", why: errorMessage(error) }),
      );
    return build;
  }
}
