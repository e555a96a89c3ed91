/**
 * Paths that tools for Mesos request from its master, also below `/master`. Each accepts HTTP
 * Basic, as in Mesos.
 */
export const mesosLists = [
  "/state",
  "/state-summary",
  "/slaves",
  "/tasks",
  "/frameworks",
  "/roles",
  "/version",
  "/metrics/snapshot",
] as const;

/** Mesos' scheduler API and operator API. */
export const mesosPaths = ["/api/v1/scheduler", "/api/v1"] as const;

/** Below it is Chronos' REST API, which accepts HTTP Basic too. */
export const chronosPath = "/v1/scheduler/";

/** Below it is Marathon's REST API, which accepts HTTP Basic too. */
export const marathonPath = "/v2/";

/** Monitors of Chronos and Marathon poll it. */
export const pingPath = "/ping";

/** The version of Mesos whose APIs agents serve. Clients choose their features by it. */
export const mesosVersion = "1.11.0";

/** Mesos answers these paths whatever the method is (src/master/http.cpp). */
export const mesosReads: readonly string[] = [...mesosLists, "/health", "/redirect"];

/** A longer path stands before its prefix. */
const mesosEndpoints = ["/api/v1/scheduler", "/api/v1", ...mesosReads];

/**
 * The path under which agents know a request of a client of Mesos or Chronos. Mesos' master answers
 * each path also below `/master/`, and its tools use either form. It ignores a final slash, and takes
 * the longest prefix that it knows (libprocess, process.cpp). Chronos 2 had no `/v1`. DC/OS has
 * Marathon below `/service/marathon/` and `/marathon/`. A query stays.
 */
export function knownPath(url: string): string {
  const inner = url
    .replace(/^\/(master|service\/marathon|marathon)(?=\/)/, "")
    .replace(/^\/scheduler\//, chronosPath);
  const [path = ""] = inner.split("?", 1);
  const endpoint = mesosEndpoints.find((one) => path.startsWith(`${one}/`) || path === one);
  return endpoint === undefined ? inner : endpoint + inner.slice(path.length);
}

/**
 * `HOST:PORT` of the `covey mesos-door` through which a request came: its clients find the master
 * at that address.
 */
export const mesosDoorHeader = "covey-mesos-door";
