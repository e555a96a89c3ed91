/** Every service is an app. Those that Marathon's API made keep their definition. */
import type { ServiceView } from "../../contract/index";
import type { ServicesCommands } from "../../frameworks/services/commands";
import type { PostedApp } from "./app-schema";
import { servicePortsOf } from "./complete";
import { fromService } from "./from-service";
import type { GroupDefinition } from "./groups";
import { isIdPart, serviceNameOf } from "./names";
import { MarathonRefusal } from "./refusal";
import { deploymentOf, uuidOf } from "./deployment-id";

type Spec = ServiceView["spec"];

/** The service's field `marathon.posted` holds this as JSON. */
export interface Posted {
  readonly app: PostedApp;
  /** The app's groups that have dependencies. */
  readonly groups: readonly Pick<GroupDefinition, "id" | "dependencies">[];
}

export class App {
  readonly id: string;
  /** Marathon's API made it. Otherwise it belongs to a program, or to Covey's own API. */
  readonly isOwn: boolean;
  #posted: Posted | undefined;

  constructor(readonly view: ServiceView) {
    this.id = idOf(view.spec);
    this.isOwn = view.spec.marathon !== undefined;
  }

  /** Other services do not know when they changed, only when their version became good. */
  get versionMs(): number {
    const { marathon, imageBuild } = this.view.spec;
    return marathon?.changedMs ?? imageBuild?.atMs ?? 0;
  }

  /** The time of the last change. */
  get version(): string {
    return new Date(this.versionMs).toISOString();
  }

  /** The time of the last change that replaced the tasks. */
  get configVersion(): string {
    return new Date(this.view.spec.marathon?.configuredMs ?? this.versionMs).toISOString();
  }

  /** The deployment of the last change, whether or not it is over. */
  get deploymentId(): string {
    const { spec, version } = this.view;
    if (this.isOwn) return deploymentOf(this.version).deploymentId;
    return uuidOf(`${spec.name} ${version} ${spec.instances}`);
  }

  get posted(): Posted {
    if (this.#posted) return this.#posted;
    const { spec, nodes, scale } = this.view;
    const { app, groups } = spec.marathon
      ? (JSON.parse(spec.marathon.posted) as Posted)
      : { app: fromService(spec, this.id), groups: [] };
    const instances = nodes ?? scale?.wish ?? spec.instances;
    return (this.#posted = { app: { ...app, instances }, groups });
  }

  get servicePorts(): number[] {
    return servicePortsOf(this.posted.app);
  }

  /** The app as Marathon shows it, without tasks and counts. */
  get definition(): PostedApp & { readonly version: string; readonly versionInfo: object } {
    const { version, configVersion } = this;
    const versionInfo = { lastScalingAt: version, lastConfigChangeAt: configVersion };
    return { ...this.posted.app, version, versionInfo };
  }
}

/** Anybody may set the variable, and it must not let a service pass for another. */
function idOf({ name, env }: Spec): string {
  const [root, ...parts] = (env["MARATHON_APP_ID"] ?? "").split("/");
  const id = `/${parts.join("/")}`;
  const isId = root === "" && parts.length > 0 && parts.every(isIdPart);
  return isId && serviceNameOf(id) === name ? id : `/${name}`;
}

/** An empty list would make a load balancer drop its servers, so a caller without the right is refused. */
export function appsOf(services: ServicesCommands): App[] {
  return services.allServices().map((view) => new App(view));
}

/** Throws MarathonRefusal. */
export function findApp(services: ServicesCommands, id: string): App {
  const app = appsOf(services).find((one) => one.id === id);
  if (app) return app;
  throw unknownApp(id);
}

export function unknownApp(id: string): MarathonRefusal {
  return new MarathonRefusal(404, `App '${id}' does not exist`);
}

/** The app as it is, and then its earlier versions, newest first. */
export async function versionsOf(services: ServicesCommands, app: App): Promise<App[]> {
  const { view } = app;
  if (!app.isOwn) return [app];
  const specs = await services.earlierDefinitions(view.spec.name);
  const earlier = specs
    .filter(({ marathon }) => marathon?.createdMs === view.spec.marathon?.createdMs)
    .map((spec) => new App({ ...view, spec }));
  const byVersion = new Map([app, ...earlier].map((one) => [one.versionMs, one]));
  return [...byVersion.set(app.versionMs, app).values()];
}
