import { S3Backend, type TerraformStack } from "cdktf";
import { running, synthesized } from "../../../test/synthesized";
import {
  type Cluster,
  type ClusterProps,
  type GarageProps,
  Host,
  type ServiceProps,
} from "../../index";

const repository = { repository: "s3:s3.example.org/backups", password: "p" };

const garage = (props: GarageProps = {}, cluster: Partial<ClusterProps> = {}) =>
  synthesized((on) => void on.addGarage("files", props).addBucket("media"), cluster);

const client = (props: (cluster: Cluster) => Partial<ServiceProps>) =>
  synthesized((on) => void on.addService("web", { image: "web", ...props(on) }))("service", "web");

describe("Garage", () => {
  it("has three members, and asks them whether a plan's number fits", () => {
    const members = garage()("service", "files");
    expect([members["instances"], members.env["MEMBERS"]]).toEqual([3, "3"]);
    expect(garage({ members: 1 })("service", "files")["may_update"]).toContain("1");
    expect(() => garage({ members: 2 })).toThrow(/members is 2, must be an odd number/);
  });

  it("takes four ports from its port on, and others in a scope", () => {
    const ports = garage({ port: 9000 })("service", "files")["shared_ports"];
    expect(ports).toEqual([9002, 9000, 9001, 9003]);
    expect(() => garage({ port: 65_533 })).toThrow(/port is 65533, .* three ports above/);
    const find = synthesized((on) => void on.scope("a").addGarage("files"), { network: false });
    expect(find("service", "a-files")["shared_ports"]).not.toContain(3900);
  });

  it("inherits the cluster's backup, and keeps its hooks beside the user's terms", () => {
    for (const props of [{}, { backup: { keep: 3 } }])
      expect(garage(props, { backup: repository })("volume", "files")["backup"]).toMatchObject({
        ...props.backup,
        subfolder: "volume-files",
        before: expect.arrayContaining(["before"]) as unknown,
        after: expect.arrayContaining(["after"]) as unknown,
      });
    const without = garage({ backup: false }, { backup: repository })("volume", "files");
    expect(without["without_backup"]).toBe(true);
  });

  it.each([[["remove-objects", "media/passports/"]], [false as const]])(
    "runs its own scrub in a refresh, and gives it the user's %j",
    (scrub) => {
      const find = garage({ refreshFrom: { volume: "live", scrub } }, { backup: repository });
      expect(find("volume", "files")["refresh_from"]).toMatchObject({
        subfolder: "volume-live",
        scrub: ["python3", "-B", "/program/scrub_copy.py", ...(scrub || [])],
      });
    },
  );

  it("leads domains to the web port of an isolated member, and its keeper to a declared port", () => {
    const find = garage({ isolated: true });
    const members = find("service", "files");
    const [web, status] = members["ports"] as { name: string; container_port: number }[];
    expect([web?.name, `${web?.container_port}`]).toEqual(["web", members.env["PORT_WEB"]]);
    const keeper = find("service", "files-bucket-media");
    expect(keeper.env["MEMBER_PORT"]).toBe(`${status?.container_port}`);
  });
});

describe("a bucket", () => {
  it("restarts no member, with or without domains", () => {
    const members = (domains?: string[]) =>
      synthesized((on) => {
        const files = on.addGarage("files");
        if (domains) files.addBucket("media", { domains });
      })("service", "files");
    const { domains, response_headers: headers, ...rest } = members(["Media.Example.org"]);
    expect(domains).toEqual(["media.example.org"]);
    expect(headers).toMatchObject({ "Content-Security-Policy": "script-src 'none'" });
    expect(running(rest)).toEqual(running(members()));
    expect(running(members([]))).toEqual(running(members()));
  });

  it("gives a client by `uses` the SDK's variables as secrets, and a link for each style of URL", () => {
    const web = client((on) => ({ uses: { S3_URL: on.addGarage("files").addBucket("media") } }));
    expect(web.secrets).toMatchObject({
      S3_BUCKET: "media",
      AWS_ENDPOINT_URL: "http://s3.uses.internal:3900",
      AWS_ACCESS_KEY_ID: expect.stringMatching(/^GK.*sha256.*files-bucket-media.*key/) as unknown,
      AWS_EC2_METADATA_DISABLED: "true",
    });
    expect(web["secret_env"]).toEqual(Object.keys(web.secrets).sort());
    const links = web["links"] as Record<string, string>;
    for (const host of ["s3-url", "s3", "media.s3"])
      expect(links[`${host}.uses.internal`]).toMatch(/"files".*service-files-bucket-media/);
  });

  it("turns off the checksums on which Garage fails, by `uses` and by `clientEnv`", () => {
    const off = {
      AWS_REQUEST_CHECKSUM_CALCULATION: "WHEN_REQUIRED",
      AWS_RESPONSE_CHECKSUM_VALIDATION: "WHEN_REQUIRED",
    };
    const media = (on: Cluster) => on.addGarage("files").addBucket("media");
    expect(client((on) => ({ uses: { S3_URL: media(on) } })).secrets).toMatchObject(off);
    expect(client((on) => ({ env: media(on).clientEnv() })).env).toMatchObject(off);
  });

  it("refuses a second source of such a variable", () => {
    const using = (first: string, second?: string, more = {}) =>
      client((on) => {
        const files = on.addGarage("files");
        const other = second && { [second]: files.addBucket("other") };
        return { uses: { [first]: files.addBucket("media"), ...other }, ...more };
      });
    expect(() => using("A", "B")).toThrow(/uses.A also sets .* so does uses.B; move one/);
    expect(() => using("S3_BUCKET")).toThrow(/give that entry another name/);
    const env = { AWS_REGION: "x" };
    expect(() => using("A", undefined, { env })).toThrow(/'AWS_REGION', which is in env too/);
  });

  it.each([
    ["media", [], /already has a bucket 'media'/],
    ["Photos", [], /3 to 63 of a-z/],
    ["a--b", [], /must neither have '--'/],
    ["b".repeat(60), [], /shorten it by 10/],
    ["other", ["media.test"], /another bucket has the domain 'media.test'/],
    ["other", ["intranet"], /must have a dot/],
  ])("refuses the name %s with the domains %j", (name, domains, refusal) => {
    const declare = (on: Cluster): void => {
      const files = on.addGarage("files");
      files.addBucket("media", { domains: ["media.test"] });
      files.addBucket(name, { domains });
    };
    expect(() => synthesized(declare)).toThrow(refusal);
  });
});

describe("the cluster's own bucket", () => {
  const validated = (
    more: (cluster: Cluster, stack: TerraformStack, endpoint: string) => unknown,
    props: Partial<ClusterProps> = {},
  ): string[] => {
    let errors: string[] = [];
    synthesized(
      (cluster, stack) => {
        const files = cluster.addGarage("files");
        more(cluster, stack, files.addBucket("media").endpoint);
        errors = files.service.node.validate();
      },
      props,
      Host.local({ address: "127.0.0.7" }),
    );
    return errors;
  };

  it.each([
    ["s3:http://files.service.consul:3900/media", 1],
    ["s3:http://files--1.service.dc1.consul:3900/media", 1],
    ["s3:http://127.0.0.7:3900/media", 1],
    ["s3:http://127.0.0.7:39000/media", 0],
    ["s3:http://other-files.service.consul:3900/media", 0],
  ])("as the cluster's backup at %s has %i refusals", (at, count) => {
    const errors = validated(() => undefined, { backup: { repository: at, password: "p" } });
    const refusal = expect.stringMatching(/^the cluster's backup is in .* outside/) as unknown;
    expect(errors).toEqual(Array(count).fill(refusal));
  });

  it("is refused for the backup of a volume, also in a scope", () => {
    const errors = validated((cluster, _, endpoint) => {
      const backup = { repository: `s3:${endpoint}/media`, password: "p" };
      cluster.scope("a").addVolume("notes", { size: "1GiB", backup });
    });
    expect(errors).toEqual([expect.stringMatching(/^the backup of volume 'a-notes' is in/)]);
  });

  it.each([
    ["http://files.service.consul:3900", 1],
    ["https://s3.example.org", 0],
  ])("as Terraform's state at %s has %i refusals", (s3, count) => {
    const backend = { bucket: "media", key: "state", endpoints: { s3 } };
    const errors = validated((_, stack) => new S3Backend(stack, backend));
    expect(errors).toEqual(Array(count).fill(expect.stringMatching(/^Terraform's state is in/)));
  });
});
