/** The answers of the clouds' documentation. `npm run test:long -- from-nothing` has EC2's calls against moto. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Cloud } from "../../ports/cloud";
import { Ec2 } from "./ec2";
import { Hetzner } from "./hetzner";

let asked: string;
let answer: readonly [status: number, body: string];
let endpoint: string;
const server = createServer((request, response) => {
  void text(request).then((body) => {
    asked = `${request.method} ${request.url} ${body} ${request.headers.authorization}`;
    response.writeHead(answer[0]).end(answer[1]);
  });
});

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close().closeAllConnections());

function open(cloud: "aws" | "hetzner"): Cloud {
  const login = { region: "eu-central-1", accessKeyId: "AKIA1", secret: "hunter2\n" };
  return new (cloud === "aws" ? Ec2 : Hetzner)({
    cloud,
    endpoint,
    afterMs: 30_000,
    servers: [],
    ...login,
  });
}

const instances = (items: string): string =>
  `<?xml version="1.0"?><DescribeInstancesResponse xmlns="x"><reservationSet>${items}</reservationSet></DescribeInstancesResponse>`;
const instance = (state: string): string =>
  instances(
    `<item><instancesSet><item><instanceId>i-1</instanceId><instanceState><code>0</code><name>${state}</name></instanceState><privateIpAddress>10.0.0.1</privateIpAddress></item></instancesSet></item>`,
  );
const ec2Error = (code: string): string =>
  `<Response><Errors><Error><Code>${code}</Code><Message>why</Message></Error></Errors></Response>`;

describe("EC2", () => {
  it.each(["running", "stopping", "shutting-down", "terminated", "stopped"])(
    "has an instance off only if it is stopped: %s",
    async (state) => {
      answer = [200, instance(state)];
      const isOff = state === "stopped";
      expect(await open("aws").find("i-1")).toEqual({ state, isOff, addresses: ["10.0.0.1"] });
    },
  );

  it.each([
    [200, instances(""), "EC2 has no instance i-1"],
    [400, ec2Error("InvalidInstanceID.NotFound"), "EC2 answers InvalidInstanceID.NotFound: why"],
    [503, "Service Unavailable", "EC2 answers 503"],
  ])("takes no unknown instance for one that is off: %i", async (status, body, said) => {
    answer = [status, body];
    await expect(open("aws").find("i-1")).rejects.toThrow(said);
  });

  it("stops an instance without waiting for its system, and tries that by a dry run", async () => {
    answer = [200, "<StopInstancesResponse/>"];
    await open("aws").powerOff("i-1");
    expect(asked).toMatch(
      /^POST \/ Action=StopInstances&.*InstanceId.1=i-1&Force=true&SkipOsShutdown=true .*AKIA1\/\d+\/eu-central-1\/ec2\//,
    );
    answer = [412, ec2Error("DryRunOperation")];
    await open("aws").tryPowerOff("i-1");
    expect(asked).toContain("&DryRun=true");
    answer = [403, ec2Error("UnauthorizedOperation")];
    await expect(open("aws").tryPowerOff("i-1")).rejects.toThrow("UnauthorizedOperation");
  });
});

describe("Hetzner", () => {
  it.each(["running", "stopping", "migrating", "unknown", "off"])(
    "has a server off only if it says so: %s",
    async (status) => {
      const nets = { public_net: { ipv4: null }, private_net: [{ ip: "10.0.0.1" }] };
      answer = [200, JSON.stringify({ server: { status, ...nets } })];
      const isOff = status === "off";
      expect(await open("hetzner").find("7")).toEqual({
        state: status,
        isOff,
        addresses: ["10.0.0.1"],
      });
    },
  );

  it.each([
    [404, '{"error":{"code":"not_found","message":"why"}}', "Hetzner answers not_found: why"],
    [502, "<html>", "Hetzner answers 502"],
    [200, "<html>", "something else than a server"],
  ])("takes no unknown server for one that is off: %i", async (status, body, said) => {
    answer = [status, body];
    await expect(open("hetzner").find("7")).rejects.toThrow(said);
  });

  it("cuts the power", async () => {
    answer = [201, '{"action":{"status":"running"}}'];
    await open("hetzner").powerOff("7");
    expect(asked).toBe("POST /v1/servers/7/actions/poweroff  Bearer hunter2");
  });
});
