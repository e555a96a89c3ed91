import { createHmac } from "node:crypto";
import { digestedUrl, notifySchema } from "@covey/agent/contract";
import { token } from "./driver";

function shown({ url, ...rest }: { readonly url: string }): object {
  return { ...rest, digest: createHmac("sha256", token).update(digestedUrl(url)).digest("hex") };
}

/** The API's routes for the receivers of alerts. */
export class FakeNotify {
  private view: object = { receivers: [] };

  /** Returns undefined for other routes. */
  answer(method: string | undefined, path: string, body: string): [number, unknown] | undefined {
    if (path !== "/v1/notify") return undefined;
    if (method === "DELETE") this.view = { receivers: [] };
    if (method === "PUT") {
      const { receivers, heartbeat } = notifySchema.parse(JSON.parse(body));
      this.view = { receivers: receivers.map(shown), heartbeat: heartbeat && shown(heartbeat) };
    }
    return method === "DELETE" ? [204, undefined] : [200, this.view];
  }
}
