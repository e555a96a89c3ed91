import { defaultEngine, defaultNodeImage, parseEngineAddress } from "../../../connection/docker";
import {
  attributes,
  conflicting,
  custom,
  numberBetween,
  requiredTogether,
  sizeBetween,
  types,
} from "../../../plugin";
import type { Validator } from "../../../plugin";
import { parseSubnet } from "../../../connection";
import { oneWayIn, sshJump, sshLogin } from "./ssh-schema";
import { localPath, pem, whole } from "../../validators";

const { bool, list, number, single, string } = attributes;
const imagesMax = 64;

export function engineAddress(): Validator<string> {
  return custom(
    'the address of a Docker engine such as "unix:///var/run/docker.sock", "tcp://10.0.0.5:2376" or "ssh://root@10.0.0.5"',
    (value) =>
      parseEngineAddress(value)
        ? undefined
        : `${JSON.stringify(value)} is not an address such as "unix:///var/run/docker.sock", "tcp://HOST:2376" or "ssh://USER@HOST:22"`,
  );
}

function subnet(): Validator<string> {
  return custom('an IPv4 network such as "10.0.0.0/24"', (value) => {
    const parsed = parseSubnet(value);
    return parsed && parsed.prefix >= 8 && parsed.prefix <= 29
      ? undefined
      : `${JSON.stringify(value)} is not an IPv4 network of 8 to 29 bits such as "10.0.0.0/24"`;
  });
}

/** The attribute `docker`: the node's machine is a container. */
export const dockerAttribute = single(
  {
    host: string({
      optional: true,
      default: defaultEngine,
      validators: [engineAddress()],
      description:
        "Docker engine that runs the node's container. TCP connections use TLS, except to loopback addresses without `ca`, `cert` and `key`. A change removes the node and installs it at the other engine.",
    }),
    ca: string({
      optional: true,
      validators: [pem("certificate")],
      description:
        "Authority that signed the engine's certificate. Default: the system's authorities.",
    }),
    cert: string({
      optional: true,
      validators: [pem("certificate")],
      description: "Client certificate for the engine.",
    }),
    key: string({
      optional: true,
      sensitive: true,
      validators: [pem("private key")],
      description:
        "Private key of `cert`. It is stored in the state; the content of `key_file` is not.",
    }),
    ca_file: string({
      optional: true,
      validators: [localPath()],
      description: "A file with `ca`, on the machine Terraform runs on.",
    }),
    cert_file: string({
      optional: true,
      validators: [localPath()],
      description: "A file with `cert`, on the machine Terraform runs on.",
    }),
    key_file: string({
      optional: true,
      validators: [localPath()],
      description: "A file with `key`, on the machine Terraform runs on.",
    }),
    ssh: single(
      {
        ...sshLogin,
        sudo: bool({
          optional: true,
          description: "Connect to the engine's socket by `sudo -n`.",
        }),
        jump: sshJump,
      },
      {
        optional: true,
        validators: oneWayIn,
        description: "Login if `host` is `ssh://USER@HOST:PORT`. Default: ssh-agent.",
      },
    ),
    image: string({
      optional: true,
      default: defaultNodeImage,
      description:
        "Image of the node's container. A change recreates the container with the same volume; the node's tasks are started again.",
    }),
    subnet: string({
      optional: true,
      validators: [subnet()],
      description:
        "Subnet of the Docker network that the cluster's nodes share on this engine. It is created with the first node. Default: the /24 of the node's address.",
    }),
    cpus: number({
      optional: true,
      validators: [numberBetween(0.1, 4096)],
      description:
        "Processors for the container: agent and tasks together. Changes in place. The node offers all of them unless `resources` says otherwise. Default: no limit.",
    }),
    memory_mib: number({
      optional: true,
      validators: whole(256, 1_000_000_000),
      description:
        "Memory for the container, in MiB: agent and tasks together. Changes in place. The node offers this less 384 MiB (at most half) unless `resources` says otherwise. Default: no limit.",
    }),
    images: list(types.string, {
      optional: true,
      validators: [sizeBetween(1, imagesMax)],
      description:
        "Images for tasks that are copied from this engine to the node's own. Each create or update of the node copies those that are missing there or differ.",
    }),
  },
  {
    optional: true,
    validators: [
      requiredTogether("cert", "key"),
      requiredTogether("cert_file", "key_file"),
      conflicting("ca", "ca_file"),
      conflicting("cert", "cert_file"),
    ],
    description:
      "The node's machine is a container of a Docker engine. The container runs its own engine for the node's tasks, and `address` is the container's address.",
  },
);
