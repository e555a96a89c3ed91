import { fromCondaForge } from "../../program-checks/tools";
import { type Peer, startPeer } from "./peer";

const version = "2.11.2";

/** Starts Caddy as a reverse proxy with one thread, as HAProxy has. */
export async function startCaddy(
  peer: Peer,
  apps: readonly { readonly domains: readonly string[]; readonly server: string }[],
): Promise<AsyncDisposable> {
  const { endpoint, own } = peer;
  const front = {
    listen: [endpoint],
    protocols: ["h1", "h2"],
    automatic_https: { disable: true },
    // wrk names the address, and no domain, in its handshake.
    tls_connection_policies: [{ certificate_selection: { any_tag: ["own"] } }],
    routes: apps.map(({ domains, server }) => ({
      match: [{ host: domains }],
      handle: [{ handler: "reverse_proxy", upstreams: [{ dial: server }] }],
      terminal: true,
    })),
  };
  // Caddy would answer an unknown host with 200, which would count as served.
  const notFound = { handle: [{ handler: "static_response", status_code: 404 }] };
  const config = {
    admin: { disabled: true },
    apps: {
      tls: { certificates: { load_pem: [{ ...own, tags: ["own"] }] } },
      http: { servers: { front: { ...front, routes: [...front.routes, notFound] } } },
    },
  };
  return startPeer(peer, {
    script: 'printf %s "$CONFIG" | /caddy run --config -',
    env: { CONFIG: JSON.stringify(config), GOMAXPROCS: "1" },
    options: ["--volume", `${await fromCondaForge("caddy", version)}:/caddy:ro`],
  });
}
