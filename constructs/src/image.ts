import { realpathSync } from "node:fs";
import { basename, isAbsolute, join, relative, resolve, sep } from "node:path";
import { Construct, type IConstruct, TerraformStack } from "./engine";
import { Image as ImageResource } from "./generated/image";
import { given } from "./given";
import { isLate, listOf, mapOf } from "./late";
import { literal, readable } from "./literal";
import { checkedName } from "./names";

export interface ImageOptions {
  /** Names the image in `covey images`. @default the folder's name, and the `target` */
  readonly name?: string;
  /** The Dockerfile's path, from the folder. @default "Dockerfile" */
  readonly dockerfile?: string;
  /** The stage of the Dockerfile to build. @default the last */
  readonly target?: string;
  /** Values for `ARG`. They may stay readable in the image. @default none */
  readonly args?: Readonly<Record<string, string>>;
  /**
   * Values for `RUN --mount=type=secret,id=NAME`. Give them as sensitive variables of Terraform. A
   * changed one causes no build.
   * @default none
   */
  readonly secrets?: Readonly<Record<string, string>>;
  /** Such as `linux/amd64` and `linux/arm64`. @default those of the nodes */
  readonly platforms?: readonly string[];
  /**
   * The Docker that builds, such as `ssh://me@builder`. With `"cluster"`, a node builds a folder of a
   * few small text files.
   * @default that of the machine that deploys
   */
  readonly builder?: string;
  /**
   * Any text. When it changes, the image is built with fresh base images and without a cache.
   * @default none
   */
  readonly revision?: string;
}

/** An image that the deploy builds, and that the cluster keeps without a registry. */
export class Image {
  private constructor(
    readonly folder: string,
    readonly name: string,
    /** @internal */
    readonly options: ImageOptions,
    /** Stands for the name in the construct's id, which must be known now. @internal */
    readonly id = name,
  ) {}

  /**
   * The image of a folder with a Dockerfile, for `image` of services, jobs and systems. A relative
   * path begins in the folder where the program runs.
   * @throws Error if the name is not a DNS label
   */
  static build(folder: string, options: ImageOptions = {}): Image {
    const name = options.name ?? nameOf(basename(resolve(folder)), options.target);
    if (isLate(name)) throw new Error(`Image.build("${folder}"): its name cannot be a late value`);
    return new Image(folder, checkedName("image", name), options);
  }

  /** The same image with a scope's prefix, unless the user has named it. @internal */
  within(scope: { readonly name: string; readonly id: string }): Image {
    const { folder, name, options } = this;
    if (options.name !== undefined) return this;
    const own = checkedName("image", `${scope.name}-${name}`);
    return new Image(folder, own, options, `${scope.id}-${name}`);
  }
}

function nameOf(folder: string, target: string | undefined): string {
  const words = target === undefined || isLate(target) ? folder : `${folder}-${target}`;
  const label = words
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replace(/^[^a-z]+/, "");
  return label.slice(0, 63).replace(/-$/, "") || "app";
}

/** The cluster, as far as images know it. */
interface ImageHome {
  imageOf(image: Image): string;
}

/**
 * The text for Terraform's `image`. A built image becomes a resource of the cluster around `scope`.
 * @throws Error if there is no such cluster, or it has another image of this name
 */
export function imageOf(scope: Construct, image: string | Image): string {
  if (!(image instanceof Image)) return image;
  const home = scope.node.scopes.findLast((one): one is IConstruct & ImageHome => "imageOf" in one);
  if (home) return home.imageOf(image);
  throw new Error(`image '${image.name}' needs a cluster: use it in addService or addJob`);
}

/** One image in one cluster. */
export class BuiltImage extends Construct {
  readonly resource: ImageResource;

  constructor(
    scope: Construct,
    readonly image: Image,
    accessKey: string,
  ) {
    super(scope, `image-${image.id}`);
    const { name, folder, options } = image;
    const { args, secrets, platforms } = options;
    const config = {
      name,
      cluster: accessKey,
      folder: literal(fromStack(this, folder)),
      ...given(options, "dockerfile", "target", "builder", "revision"),
      ...(args && { args: mapOf(args) }),
      ...(secrets && { secrets: mapOf(secrets) }),
      ...(platforms && { platforms: listOf("platforms", platforms) }),
    };
    this.resource = new ImageResource(this, "resource", readable(`image '${name}'`, config));
  }

  /** Whether the other image would be built from the same files and options. */
  isSame(other: Image): boolean {
    const [own, others] = [this.image, other].map(({ folder, options }) =>
      JSON.stringify([resolve(folder), options]),
    );
    return own === others;
  }
}

/** Terraform runs in the stack's folder. The path stays relative, so the plan is the same in every clone. */
export function fromStack(scope: Construct, folder: string): string {
  if (isAbsolute(folder) || isLate(folder)) return folder;
  const { outdir } = scope.node.root as IConstruct & { readonly outdir: string };
  const stack = join(realpathSync(outdir), "stacks", TerraformStack.of(scope).node.id);
  return relative(stack, resolve(folder)).replaceAll(sep, "/");
}
