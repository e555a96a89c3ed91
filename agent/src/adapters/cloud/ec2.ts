/** Instances of Amazon EC2, by its Query API of 2016-11-15. */
import { sign } from "aws4";
import { XMLParser } from "fast-xml-parser";
import * as z from "zod";
import type { FenceSettings } from "../../model/fence";
import type { Cloud, CloudServer } from "../../ports/cloud";
import { PacedApi } from "../http/paced-api";

const parser = new XMLParser({ parseTagValue: false });

const instanceSchema = z.object({
  instanceId: z.string(),
  instanceState: z.object({ name: z.string() }),
  privateIpAddress: z.string().optional(),
  ipAddress: z.string().optional(),
});
const foundSchema = z.object({
  DescribeInstancesResponse: z.object({
    reservationSet: z.object({
      item: z.object({ instancesSet: z.object({ item: instanceSchema }) }),
    }),
  }),
});
const errorSchema = z.object({
  Response: z.object({
    Errors: z.object({ Error: z.object({ Code: z.string(), Message: z.string() }) }),
  }),
});

/** Otherwise EC2 waits for minutes until a frozen system has shut down. */
const atOnce = { Force: "true", SkipOsShutdown: "true" };

export class Ec2 implements Cloud {
  private readonly api: PacedApi;

  constructor(private readonly settings: FenceSettings) {
    const { region = "", endpoint = `https://ec2.${region}.amazonaws.com` } = settings;
    this.api = new PacedApi(new URL(endpoint), Error);
  }

  /** A terminated instance is not off: its node may have got another, of which the fence has not heard. */
  async find(id: string): Promise<CloudServer> {
    const { data } = foundSchema.safeParse(await this.ask("DescribeInstances", id));
    const found = data?.DescribeInstancesResponse.reservationSet.item.instancesSet.item;
    if (found?.instanceId !== id) throw new Error(`EC2 has no instance ${id}`);
    const { name: state } = found.instanceState;
    const addresses = [found.privateIpAddress, found.ipAddress].flatMap((one) => one ?? []);
    return { state, isOff: state === "stopped", addresses };
  }

  async powerOff(id: string): Promise<void> {
    await this.ask("StopInstances", id, atOnce);
  }

  async tryPowerOff(id: string): Promise<void> {
    await this.ask("StopInstances", id, { ...atOnce, DryRun: "true" });
  }

  private async ask(action: string, id: string, more: Record<string, string> = {}) {
    const { region, accessKeyId = "", secret } = this.settings;
    const query = { Action: action, Version: "2016-11-15", "InstanceId.1": id, ...more };
    const body = new URLSearchParams(query).toString();
    const request = { method: "POST", path: "/", body } as const;
    const { headers = {} } = sign(
      { ...request, host: this.api.origin.host, service: "ec2", ...(region && { region }) },
      { accessKeyId, secretAccessKey: secret.trim() },
    );
    const { status, text } = await this.api.ask({ ...request, headers });
    const answer: unknown = parser.parse(text);
    if (status === 200) return answer;
    const { Code, Message = "" } = errorSchema.safeParse(answer).data?.Response.Errors.Error ?? {};
    // This is the answer to a dry run that would have worked.
    if (Code === "DryRunOperation") return answer;
    throw new Error(`EC2 answers ${Code ?? status}${Message && `: ${Message.slice(0, 300)}`}`);
  }
}
