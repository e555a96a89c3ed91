/**
 * Image of a node's container, built where it is missing. The tag is the version of the recipe, not
 * of Covey's: a new tag recreates the containers of all nodes.
 */
export const defaultNodeImage = "covey/node:0.1.0";

/**
 * Packages that a node's container needs: a Docker engine, a packet filter and the libraries of
 * Node.js. Only links need `nftables`, so it came without a new tag, and older images lack it.
 */
export const nodePackages = [
  "ca-certificates",
  "docker.io",
  "iproute2",
  "iptables",
  "libatomic1",
  "libstdc++6",
  "nftables",
  "procps",
] as const;

/**
 * Files in `/usr/bin` that Docker never starts: containerd's command line and the shims of older
 * engines, 40 MB.
 */
export const unusedPrograms = [
  "ctr",
  "containerd-shim",
  "containerd-shim-runc-v1",
  "containerd-stress",
] as const;

export const nodeDockerfile = `FROM debian:bookworm-slim
RUN apt-get update \\
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ${nodePackages.join(" ")} \\
 && cd /usr/bin && rm -rf ${unusedPrograms.join(" ")} /var/lib/apt/lists/*
CMD ["sh"]
`;
