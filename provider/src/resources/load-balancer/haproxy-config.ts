import { routeNames } from "@covey/agent/contract";
import { backendSections, checkOptions, routeSettings } from "./backends";
import { lingersForMs } from "./balancing";
import type { Balancing } from "./balancing";
import { domainGlobalLines, unavailableLines, versionLines } from "./domains";
import { allConnections, frontendSections } from "./frontends";
import { rateSections } from "./guards";
import { domainListeners } from "./ports";
import { streamTimeout } from "./streams";
import { tlsGlobalLines } from "./tls";

/**
 * The text of `haproxy.cfg`. It depends only on the attributes, whose validators exclude characters
 * with a meaning in this file. Variables in braces come from the instance's environment (HAProxy
 * 2.6, configuration manual 2.3).
 */
export function haproxyConfig(balancing: Balancing): string {
  const sections = [
    ...(balancing.serves_domains ? [versionLines] : []),
    globalSection(balancing),
    resolversSection,
    defaultsSection(balancing),
    ...backendSections(balancing),
    // While it warms up, an instance looks for servers but does not listen.
    [".if !defined(COVEY_WARM_UP)"],
    ...frontendSections(balancing),
    ...rateSections(balancing),
    [".endif"],
    ...routeSections(balancing),
  ];
  return `${sections.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function globalSection(balancing: Balancing): string[] {
  return [
    "global",
    "  log stdout format raw local0 notice",
    "  user haproxy",
    "  group haproxy",
    "  chroot /var/lib/haproxy",
    `  nbthread ${Math.ceil(Math.min(balancing.cpus, 64))}`,
    `  maxconn ${allConnections(balancing)}`,
    // With many ports the sum may pass the container's limit on open files, which is seldom reached.
    "  no strict-limits",
    ...headerLimitLines(balancing),
    `  hard-stop-after ${lingersForMs}ms`,
    // The successor gets the listening sockets through it.
    '  stats socket "${COVEY_ADMIN_SOCKET}" mode 600 level admin expose-fd listeners',
    '  server-state-file "${COVEY_STATE_FILE}"',
    ...(balancing.https ? tlsGlobalLines : []),
    ...(balancing.serves_domains ? domainGlobalLines : []),
  ];
}

/** HAProxy keeps 1 KiB of a buffer for the headers that it adds, and 8 bytes for each header. */
const bufferReserveBytes = 2048;

/** All headers of a message must fit into one buffer. HAProxy's own limit on their number is 101. */
function headerLimitLines({ max_header_bytes: bytes }: Balancing): string[] {
  return [
    "  tune.http.maxhdr 500",
    ...(bytes ? [`  tune.bufsize ${bytes + bufferReserveBytes}`] : []),
  ];
}

/**
 * The container's resolver is its node's Consul. Its answers apply at once. If it does not answer
 * or refuses, the last known servers
 * stay in use, because tasks also keep running while Consul is down.
 *
 * A truncated answer would omit different instances each time, so their servers would come and go.
 * HAProxy therefore accepts Consul's
 * longest answer, enough for about 1000 instances (consul: agent/dns.go, maxUDPDatagramSize).
 * Consul is on the same machine, where
 * datagrams of any size arrive.
 *
 * Servers that the warm-up found are dropped if DNS does not confirm them within `timeout resolve`
 * + `resolve_retries` *
 * `timeout retry` (haproxy 647a2906, in 3.2 and later patches of older versions): 10.5 s, enough
 * for Consul to restart.
 */
const resolversSection = [
  "resolvers consul",
  "  parse-resolv-conf",
  "  accepted_payload_size 65467",
  "  resolve_retries 20",
  "  timeout resolve 500ms",
  "  timeout retry 500ms",
  "  hold valid 500ms",
  "  hold obsolete 0s",
  "  hold nx 2s",
  "  hold timeout 1h",
  "  hold refused 1h",
  "  hold other 1h",
];

function defaultsSection(balancing: Balancing): string[] {
  return [
    "defaults",
    ...defaultLines(balancing),
    "  load-server-state-from-file global",
    `  default-server init-addr last,none resolve-prefer ipv4 resolve-opts allow-dup-ip ${checkOptions}`,
  ];
}

/** They come last, because a section takes its settings from the last `defaults` before it. */
function routeSections(balancing: Balancing): string[][] {
  const [listener] = domainListeners(balancing);
  if (!listener) return [];
  const { lines } = routeSettings(listener, balancing);
  const { defaults, noInstance } = routeNames;
  return [
    [`defaults ${defaults}`, ...defaultLines(balancing), ...lines, ...unavailableLines],
    [`backend ${noInstance} from ${defaults}`],
  ];
}

function defaultLines(balancing: Balancing): string[] {
  return [
    "  log global",
    "  option dontlognull",
    `  retries ${balancing.retries ?? 3}`,
    "  option redispatch 1",
    `  timeout connect ${balancing.connect_timeout_ms}ms`,
    `  timeout client ${balancing.client_timeout_ms}ms`,
    `  timeout server ${balancing.server_timeout_ms}ms`,
    "  timeout http-keep-alive 10s",
    "  timeout http-request 10s",
    "  timeout queue 5s",
    "  timeout check 1s",
    `  timeout tunnel ${streamTimeout(balancing)}`,
  ];
}
