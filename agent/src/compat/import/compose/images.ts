import { basename, isAbsolute, resolve } from "node:path";
import { call, filled, type Value, verbatim } from "../../../contract/text/typescript";
import { type Copy, stageOf } from "../../../cli/init/dockerfile";
import { UsageError } from "../../../cli/usage-error";
import type { Member } from "./member";
import { type Context, isWithin, pathFrom } from "./context";
import { grouped } from "../grouped";
import { usualPorts, usualVolumes } from "./known-images";
import type { Build, Service } from "./load/model";
import type { ImageFacts } from "./local-docker";
import { Labels } from "./names";
import { unsetIn } from "./texts";

/** The images of the services. Services with the same `build` share one. */
export class Images {
  private readonly labels: Labels;
  private readonly shared = new Map<string, Value>();
  private readonly builders: ReadonlyMap<string, readonly Service[]>;
  private readonly users: ReadonlyMap<string, readonly Service[]>;

  constructor(
    private readonly context: Context,
    serviceLabels: Labels,
  ) {
    const { name, services } = context.project;
    this.builders = grouped(services.values(), ({ build, image }) =>
      build && image ? [image.text] : [],
    );
    this.users = grouped(services.values(), (one) => [keyOf(this.buildOf(one))]);
    const claims = [...this.users.values()].flatMap((users) => {
      const build = users[0] && this.buildOf(users[0]);
      if (!build) return [];
      const id = this.firstUserOf(build);
      const plain = users.length === 1 ? serviceLabels.of(id) : basename(build.context.text);
      return { id, plain, fuller: id };
    });
    this.labels = new Labels(name, claims);
  }

  /** A service may run the image that another one builds and tags. */
  buildOf({ build, image }: Service): Build | undefined {
    const found = build ?? this.builders.get(image?.text ?? "")?.[0]?.build;
    return found && isAbsolute(found.context.text) && found.dockerfileInline === undefined
      ? found
      : undefined;
  }

  /** As far as they can be known without a registry. */
  factsOf(service: Service): ImageFacts {
    const stage = this.stageOf(service);
    const image = stage?.base ?? service.image?.text ?? "";
    const base = this.context.docker.image(image) ?? {
      ports: usualPorts(image),
      volumes: usualVolumes(image),
      check: [],
    };
    if (!stage) return base;
    return {
      ports: [...stage.ports, ...base.ports],
      volumes: [...new Set([...stage.volumes, ...base.volumes])],
      check: stage.check ?? base.check,
    };
  }

  /** The paths that its image copies from the build's folder. */
  copiesOf(service: Service): readonly Copy[] {
    return this.stageOf(service)?.copies ?? [];
  }

  valueOf(member: Member): Value {
    const build = this.buildOf(member.service);
    if (!build) return this.pulled(member);
    const key = keyOf(build);
    if (this.users.get(key)?.length === 1) return this.built(member, build);
    const name = basename(build.context.text);
    const image =
      this.shared.get(key) ?? this.context.program.add(`${name} image`, this.built(member, build));
    this.shared.set(key, image);
    return image;
  }

  private firstUserOf(build: Build): string {
    return (this.users.get(keyOf(build)) ?? []).map(({ name }) => name).sort()[0] ?? "";
  }

  private dockerfileOf({ context, dockerfile = "Dockerfile" }: Build): string | undefined {
    return this.context.survey.text(resolve(context.text, dockerfile));
  }

  private stageOf(service: Service): ReturnType<typeof stageOf> | undefined {
    const build = this.buildOf(service);
    if (!build) return undefined;
    const args = new Map([...build.args].map(([name, { text }]) => [name, text]));
    return stageOf(this.dockerfileOf(build) ?? "", build.target, args);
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

  private built(member: Member, build: Build): Value {
    const { folder, texts } = this.context;
    const { context, dockerfile = "Dockerfile", target, args } = build;
    const path = pathFrom(folder, context.text);
    if (this.dockerfileOf(build) === undefined)
      member.notes.todo("build", `${path}/${dockerfile} does not exist`);
    const base = this.stageOf(member.service)?.base ?? "";
    if (this.builders.get(base)?.some((one) => one !== member.service))
      member.notes.todo(
        "build",
        `it starts from ${base}: run docker compose build before a deploy`,
      );
    if (isWithin(context.text, folder))
      member.notes.add(
        "build",
        `${path}/.dockerignore must name **/*.tfstate*, **/*.tfvars*, **/.terraform and **/cdktf.out, which hold secrets`,
      );
    const options = {
      name: this.labels.of(this.firstUserOf(build)),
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
