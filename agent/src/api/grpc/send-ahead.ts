import { ServerInterceptingCall, type ServerInterceptor } from "@grpc/grpc-js";
import { attachMethod } from "./link-service";

/**
 * grpc-js takes a stream's next message only when the socket has taken the last one. So each launch
 * of a burst would cost a system call and a turn of the event loop. This lets them share both.
 * `most` messages may be on their way to the socket. Later ones wait in the stream's own queue.
 */
export function sendAhead(most: number): ServerInterceptor {
  return ({ path }, call) =>
    path === attachMethod.path ? new SendingAhead(call, most) : new ServerInterceptingCall(call);
}

class SendingAhead extends ServerInterceptingCall {
  #ahead = 0;
  #sendNext: (() => void) | undefined;

  constructor(
    call: Parameters<ServerInterceptor>[1],
    private readonly most: number,
  ) {
    super(call);
  }

  override sendMessage(message: unknown, sendNext: () => void): void {
    this.#ahead++;
    super.sendMessage(message, this.#sent);
    if (this.#ahead < this.most) sendNext();
    else this.#sendNext = sendNext;
  }

  readonly #sent = (): void => {
    const sendNext = this.#sendNext;
    this.#ahead--;
    this.#sendNext = undefined;
    sendNext?.();
  };
}
