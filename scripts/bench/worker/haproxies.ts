/** HAProxy in two parts that benches need: as an app, and as a peer of Covey's load balancer. */
import type { ServiceInput } from "../../../agent/src/contract/index";
import { tlsGlobalLines } from "../../../provider/src/resources/load-balancer/tls";
import { haproxyImage } from "../../paths";
import type { OneAgent } from "./one-agent";
import { type Peer, startPeer } from "./peer";

const runHaproxy = 'echo "$PEM" > c.pem; echo "$CONFIG" > c.cfg; exec haproxy -db -f c.cfg';

/** A service that costs less than a load balancer. */
export function quickApp({ address }: OneAgent, name: string, port: number): ServiceInput {
  const CONFIG = `global
  nbthread 1
  maxconn 1000
frontend web
  mode http
  timeout client 1m
  bind ${address}:${port}
  http-request return status 200 content-type text/plain string hello`;
  return {
    name,
    image: haproxyImage,
    network: "host",
    cpus: 1,
    memMiB: 128,
    env: { CONFIG },
    command: ["sh", "-c", runHaproxy],
    ports: [{ name: "http", containerPort: port }],
    health: { kind: "tcp", port: "http" },
  };
}

/**
 * It has the TLS, headers, log, timeouts and retries of Covey's.
 * @param routing the end of the configuration, which leads requests to their servers
 */
export function startPlainHaproxy(
  peer: Peer,
  routing: readonly string[],
): Promise<AsyncDisposable> {
  const CONFIG = `global
  log stdout format raw local0 notice
  nbthread 1
  maxconn 2000
${tlsGlobalLines.join("\n")}
defaults
  mode http
  log global
  option httplog
  option dontlog-normal
  option dontlognull
  option forwardfor
  timeout connect 2s
  timeout client 1m
  timeout server 1m
  timeout http-keep-alive 10s
  timeout http-request 10s
  retry-on conn-failure empty-response
listen front
  bind ${peer.endpoint} ssl alpn h2,http/1.1 crt c.pem
  http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }
  http-request set-header x-forwarded-proto https
  http-request set-header x-request-id %[uuid]
${routing.join("\n")}`;
  const PEM = peer.own.certificate + peer.own.key;
  return startPeer(peer, { script: runHaproxy, env: { PEM, CONFIG } });
}
