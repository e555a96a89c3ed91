import { relative, sep } from "node:path";
import type { Program } from "../program";
import type { Project, Service } from "./load/model";
import type { LocalDocker } from "./local-docker";
import type { Survey } from "./survey";
import type { Texts } from "./texts";

/** The things that all parts of one import share. */
export interface Context {
  readonly project: Project;
  readonly program: Program;
  readonly survey: Survey;
  readonly docker: LocalDocker;
  readonly texts: Texts;
  /** The folder in which the program will run. */
  readonly folder: string;
  /** The cluster gives each task an address, so a link carries every port. */
  readonly hasNetwork: boolean;
}

/** A path as the program names it. */
export function pathFrom(folder: string, path: string): string {
  const way = relative(folder, path).replaceAll(sep, "/");
  if (way === "") return ".";
  return /^\.\.(?:\/|$)/.test(way) ? way : `./${way}`;
}

export function isWithin(folder: string, path: string): boolean {
  return !pathFrom(folder, path).startsWith("..");
}

export function mebibytesOf(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / 1024 / 1024));
}

export function isGlobal({ deploy }: Service): boolean {
  return deploy.mode?.startsWith("global") === true;
}
