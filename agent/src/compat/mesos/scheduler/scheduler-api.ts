/**
 * Mesos' v1 scheduler API (src/master/http.cpp, `Master::Http::scheduler`) on top of the kernel's
 * interface for frameworks.
 */
import { randomUUID } from "node:crypto";
import { limits } from "../../../contract/index";
import type { Clock } from "../../../ports/clock";
import { ControlError } from "../../../ports/control";
import type {
  SchedulerAnswer,
  SchedulerCaller,
  SchedulerCluster,
  SchedulerDoor,
  SchedulerRequest,
} from "../../../ports/control/scheduler-door";
import type { Log } from "../../../ports/log";
import { answerTypeOf, inSeconds, refusalAnswer } from "../answers";
import { decodeCall, encodeEvent } from "../codec";
import type { MesosCall } from "../messages";
import { frame } from "../recordio";
import { CallRefused, clip } from "../refusal";
import { callProblem } from "./call-problem";
import { toFrameworkInfo } from "./framework-info";
import { toOfferWishes } from "./offer-wishes";
import { toSchedulerCall } from "./scheduler-call";
import { Session, Sessions } from "./session";

export interface SchedulerApiOptions {
  readonly clock: Clock;
  readonly log: Log;
  /** Image for commands that name none, unless their principal has its own. */
  readonly commandImage?: string | undefined;
}

const accepted: SchedulerAnswer = { status: 202, headers: {}, body: "" };

export function createSchedulerApi(options: SchedulerApiOptions): SchedulerDoor {
  return new SchedulerApi(options);
}

class SchedulerApi implements SchedulerDoor {
  private readonly sessions = new Sessions();
  /** Number of subscriptions that have no stream yet. */
  private subscribing = 0;

  constructor(private readonly options: SchedulerApiOptions) {}

  async answer(
    request: SchedulerRequest,
    cluster: SchedulerCluster,
    caller: SchedulerCaller,
  ): Promise<SchedulerAnswer | undefined> {
    try {
      const call = readCall(request);
      if (call.type === "SUBSCRIBE") return await this.subscribe(call, request, cluster, caller);
      // Mesos also requires an acceptable type here, though it has long answered with events.
      if (call.type === "RECONCILE_OPERATIONS") answerTypeOf(request);
      const session = this.sessionOf(call, request, cluster);
      return await this.take(call, { session, request, cluster });
    } catch (error) {
      return refusalAnswer(error);
    }
  }

  close(): void {
    this.sessions.close();
  }

  private async subscribe(
    { subscribe }: MesosCall,
    request: SchedulerRequest,
    cluster: SchedulerCluster,
    caller: SchedulerCaller,
  ): Promise<SchedulerAnswer | undefined> {
    const type = answerTypeOf(request);
    if (request.streamId !== undefined)
      throw new CallRefused(400, "Subscribe calls should not include the 'Mesos-Stream-Id' header");
    if (!subscribe) return undefined;
    const id = subscribe.framework_info.id?.value ?? "";
    this.refuseTooMany(id);
    const info = toFrameworkInfo(subscribe.framework_info, request.principal);
    const { framework_info: said, offer_constraints: constraints } = subscribe;
    const wishes = toOfferWishes(said, info.roles, constraints);
    const { clock, log } = this.options;
    const suppressedRoles = subscribe.suppressed_roles ?? [];
    const world = { agent: cluster.agent, clock, log };
    const session = new Session(world, { streamId: randomUUID(), type, info, suppressedRoles });
    this.subscribing += 1;
    try {
      const subscription = await cluster.master.subscribe(
        {
          frameworkId: id === "" ? undefined : id,
          info,
          suppressedRoles,
          wishes,
        },
        session,
      );
      if (caller.gone()) {
        subscription.disconnect();
        return undefined;
      }
      const stream = caller.open(streamHeaders(session), () => {
        this.sessions.remove(session);
        session.closed();
      });
      session.begin(subscription, stream);
      this.sessions.add(session);
      log.info("scheduler has subscribed", {
        framework: session.frameworkId,
        name: clip(info.name),
        from: request.from,
      });
    } catch (error) {
      this.turnAway(error, session, caller);
    } finally {
      this.subscribing -= 1;
    }
    return undefined;
  }

  /**
   * Faults of the framework are reported as an event, as in Mesos, because its clients look for
   * them there.
   */
  private turnAway(error: unknown, session: Session, caller: SchedulerCaller): void {
    const final = ["gone", "invalid", "conflict", "forbidden"];
    if (!(error instanceof ControlError) || !final.includes(error.fault)) throw error;
    if (caller.gone()) return;
    const message = error.fault === "gone" ? "Framework has been removed" : error.message;
    const stream = caller.open(streamHeaders(session), () => undefined);
    stream.write(frame(encodeEvent(session.type, { type: "ERROR", error: { message } })));
    stream.end();
  }

  private refuseTooMany(id: string): void {
    const open = this.sessions.size + this.subscribing;
    if (open < limits.mesosSubscriptions || this.sessions.of(id)) return;
    throw new CallRefused(
      503,
      `${limits.mesosSubscriptions} schedulers are connected already, which is the limit`,
      inSeconds(5),
    );
  }

  private sessionOf(
    call: MesosCall,
    { principal, streamId }: SchedulerRequest,
    { master }: SchedulerCluster,
  ): Session {
    const id = call.framework_id?.value ?? "";
    const session = this.sessions.of(id);
    if (!session || session.isOver) {
      const known = master.frameworks().some((one) => one.id === id && !one.builtIn);
      if (known) throw new CallRefused(403, "Framework is not subscribed");
      throw new CallRefused(400, "Framework cannot be found");
    }
    if (principal !== undefined && session.principal !== principal)
      throw new CallRefused(
        403,
        `Authenticated principal '${principal}' does not match principal '${session.principal ?? ""}' set in \`FrameworkInfo\``,
      );
    if (streamId === undefined)
      throw new CallRefused(
        400,
        "All non-subscribe calls should include the 'Mesos-Stream-Id' header",
      );
    if (streamId === session.streamId) return session;
    throw new CallRefused(
      400,
      `The stream ID '${clip(streamId)}' included in this request didn't match the stream ID currently associated with framework ID '${id}'`,
    );
  }

  private async take(
    call: MesosCall,
    asked: {
      readonly session: Session;
      readonly request: SchedulerRequest;
      readonly cluster: SchedulerCluster;
    },
  ): Promise<SchedulerAnswer> {
    const { session, request, cluster } = asked;
    switch (call.type) {
      case "UNKNOWN":
        throw new CallRefused(501, "UNKNOWN is not a call");
      case "TEARDOWN":
        await session.teardown(cluster.master);
        return accepted;
      case "ACCEPT":
        if (call.accept) {
          const { commandImage = this.options.commandImage } = request;
          session.accept(call.accept, commandImage);
        }
        return accepted;
      case "UPDATE_FRAMEWORK":
        await updateFramework(session, call.update_framework, request.principal);
        return { status: 200, headers: {}, body: "" };
      default: {
        const told = toSchedulerCall(call, session.frameworkId);
        if (told?.kind === "kill") await session.kill(told);
        else if (told) session.tell(told);
        return accepted;
      }
    }
  }
}

async function updateFramework(
  session: Session,
  update: MesosCall["update_framework"],
  principal: string | undefined,
): Promise<void> {
  if (!update) return;
  const info = toFrameworkInfo(update.framework_info, principal);
  const wishes = toOfferWishes(update.framework_info, info.roles, update.offer_constraints);
  await session.update(info, update.suppressed_roles ?? [], wishes);
}

function readCall({ mediaType, body, principal }: SchedulerRequest): MesosCall {
  const call = decodeCall(mediaType, body);
  const problem = callProblem(call, principal);
  if (problem === undefined) return call;
  throw new CallRefused(400, `Failed to validate scheduler::Call: ${problem}`);
}

function streamHeaders({ type, streamId }: Session): Record<string, string> {
  return { "content-type": type, "mesos-stream-id": streamId };
}
