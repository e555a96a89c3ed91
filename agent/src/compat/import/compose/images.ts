import { basename, isAbsolute, resolve } from "node:path";
import { call, filled, type Value, verbatim } from "../../../contract/text/typescript";
import { type ExposedPort, stageOf } from "../../../cli/init/dockerfile";
import { UsageError } from "../../../cli/usage-error";
import type { Member } from "./member";
import { type Context, isWithin, pathFrom } from "./context";
import { usualPorts } from "./known-images";
import type { Build, Service } from "./load/model";
import { labelOf, Labels } from "./names";
import { unsetIn } from "./texts";

/** The images of the services. Services with the same `build` share one. */
export class Images {
  private readonly labels = new Labels();
  private readonly shared = new Map<string, Value>();
  private readonly keys: readonly string[];

  constructor(private readonly context: Context) {
    this.keys = [...context.project.services.values()].map((one) => keyOf(this.buildOf(one)));
  }

  /** A service may run the image that another one builds and tags. */
  buildOf({ build, image }: Service): Build | undefined {
    const isBuilder = (one: Service): boolean => !!one.build && one.image?.text === image?.text;
    const found =
      build ?? (image && [...this.context.project.services.values()].find(isBuilder)?.build);
    return found && isAbsolute(found.context.text) && found.dockerfileInline === undefined
      ? found
      : undefined;
  }

  dockerfileOf({ context, dockerfile = "Dockerfile" }: Build): string | undefined {
    return this.context.survey.look(resolve(context.text, dockerfile))?.texts?.[0];
  }

  /** The ports that the image exposes, as far as they can be known without a registry. */
  portsOf(service: Service): readonly ExposedPort[] {
    const build = this.buildOf(service);
    if (!build) return this.portsOfImage(service.image?.text ?? "");
    const args = new Map([...build.args].map(([name, { text }]) => [name, text]));
    const { ports, base } = stageOf(this.dockerfileOf(build) ?? "", build.target, args);
    return [...ports, ...this.portsOfImage(base)];
  }

  valueOf(member: Member): Value {
    const build = this.buildOf(member.service);
    if (!build) return this.pulled(member);
    const key = keyOf(build);
    if (this.keys.filter((one) => one === key).length === 1)
      return this.built(member, build, member.label);
    const name = basename(build.context.text);
    const image =
      this.shared.get(key) ??
      this.context.program.add(`${name} image`, this.built(member, build, name));
    this.shared.set(key, image);
    return image;
  }

  private portsOfImage(image: string): readonly ExposedPort[] {
    return image === "" ? [] : (this.context.survey.portsOfImage(image) ?? usualPorts(image));
  }

  private pulled({ service, notes }: Member): string {
    const { image, build, name } = service;
    if (build)
      notes.todo(
        "build",
        "Image.build needs a folder with a Dockerfile: make one, or push this image",
      );
    if (!image) return `${this.context.project.name}-${name}`;
    const unset = unsetIn(image.parts);
    if (unset.length === 0 || /^\w(?:\S*\w)?$/.test(image.text)) return image.text;
    throw new UsageError(
      `${image.at.file}:${image.at.line}: the image of service '${name}' needs ${unset.join(" and ")}, which is not set. Set it in .env, or name a file by --env-file`,
    );
  }

  private built(member: Member, build: Build, wanted: string): Value {
    const { folder, texts } = this.context;
    const { context, dockerfile = "Dockerfile", target, args } = build;
    const path = pathFrom(folder, context.text);
    if (this.dockerfileOf(build) === undefined)
      member.notes.todo("build", `${path}/${dockerfile} does not exist`);
    if (isWithin(context.text, folder))
      member.notes.add(
        "build",
        `${path}/.dockerignore must name **/*.tfstate*, **/*.tfvars*, **/.terraform and **/cdktf.out, which hold secrets`,
      );
    const name = this.labels.take(wanted);
    const isDefault = target === undefined && name === basename(context.text);
    const options = {
      name: isDefault && name === labelOf(name) ? undefined : name,
      dockerfile:
        dockerfile === "Dockerfile"
          ? undefined
          : pathFrom(context.text, resolve(context.text, dockerfile)).replace(/^\.\//, ""),
      target,
      args: filled(texts.fields(member, args)),
    };
    return call("Image.build", verbatim(path), filled(options));
  }
}

function keyOf(build: Build | undefined): string {
  if (!build) return "";
  const args = [...build.args].map(([name, { text }]) => [name, text]);
  return JSON.stringify([build.context.text, build.dockerfile, build.target, args]);
}
