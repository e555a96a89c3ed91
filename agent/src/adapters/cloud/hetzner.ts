/** Servers of Hetzner Cloud, by its API v1. */
import * as z from "zod";
import type { FenceSettings } from "../../model/fence";
import type { Cloud, CloudServer } from "../../ports/cloud";
import { PacedApi } from "../http/paced-api";

const address = z.object({ ip: z.string() });
const foundSchema = z.object({
  server: z.object({
    status: z.string(),
    public_net: z.object({ ipv4: address.nullable() }),
    private_net: z.array(address),
  }),
});
const errorSchema = z.object({ error: z.object({ code: z.string(), message: z.string() }) });

export class Hetzner implements Cloud {
  private readonly api: PacedApi;

  constructor(private readonly settings: FenceSettings) {
    this.api = new PacedApi(new URL(settings.endpoint ?? "https://api.hetzner.cloud"), Error);
  }

  async find(id: string): Promise<CloudServer> {
    const { data } = foundSchema.safeParse(await this.ask("GET", id));
    if (!data) throw new Error("Hetzner answers with something else than a server");
    const { status: state, public_net, private_net } = data.server;
    const addresses = [...private_net, public_net.ipv4].flatMap((one) => one?.ip ?? []);
    return { state, isOff: state === "off", addresses };
  }

  async powerOff(id: string): Promise<void> {
    await this.ask("POST", `${id}/actions/poweroff`);
  }

  /** The API has no dry run, and does not tell whether a token may write. */
  tryPowerOff(): Promise<void> {
    return Promise.resolve();
  }

  private async ask(method: "GET" | "POST", path: string): Promise<unknown> {
    const headers = { authorization: `Bearer ${this.settings.secret.trim()}` };
    const { status, text } = await this.api.ask({ method, path: `/v1/servers/${path}`, headers });
    const answer = jsonIn(text);
    if (status === 200 || status === 201) return answer;
    const { code, message = "" } = errorSchema.safeParse(answer).data?.error ?? {};
    throw new Error(`Hetzner answers ${code ?? status}${message && `: ${message.slice(0, 300)}`}`);
  }
}

/** A gateway answers with a page. */
function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
