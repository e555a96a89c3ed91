/** The importers judge a machine's paths by these rules. */

const ofSystem =
  /^\/(?:$|(?:proc|sys|dev|run|boot|tmp|lib|usr\/(?:src|share\/zoneinfo)|var\/(?:run|log|lib\/docker))(?:\/|$)|etc\/(?:localtime|timezone|hostname|hosts|machine-id|os-release|passwd|group|ssl)\b)|\.sock$/;
/** Apps make these for themselves. The system's own, such as the sockets of Docker and D-Bus, are left out. */
const ofApps =
  /^(?:\/var)?\/(?:tmp|log|run)\/(?!docker|containerd|dbus|udev|systemd|journal|utmp|lock$)/;

/** The path belongs to the operating system, so it holds no data that an app must keep. */
export function isOfSystem(path: string): boolean {
  return ofSystem.test(path);
}

/** Whether every node has the path. Compose and Mesos make a missing one, and Covey starts no task without it. */
export function isOnEveryNode(path: string): boolean {
  return isOfSystem(path) && !ofApps.test(path) && path !== timezoneFile;
}

/** RHEL and Debian 13 have only `/etc/localtime`. */
export const timezoneFile = "/etc/timezone";
