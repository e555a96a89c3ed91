/** The routes that describe Marathon itself. Covey's master stands for its leader. */
import { servicesRole } from "../../../model/sharing/role";
import { MarathonRefusal } from "../refusal";
import type { Asked, Routes } from "../seam";

/** The release whose API this is. Clients choose their requests by it. */
const marathonVersion = "1.11.0";

export const serverRoutes: Routes = {
  "GET info": (asked) => ({ body: infoOf(asked) }),
  "GET leader": (asked) => ({ body: { leader: leaderOf(asked) } }),
  "DELETE leader": async ({ request: { master, query } }) => {
    const option = ["backup", "restore"].find((name) => query.has(name));
    if (option !== undefined)
      throw new MarathonRefusal(
        422,
        `'${option}' is refused, because a change of master neither saves nor restores Covey's state: leave it out`,
      );
    await master.transfer(undefined);
    return { body: { message: "Leadership abdicated" } };
  },
  "GET plugins": () => ({ body: { plugins: [] } }),
};

/** A client of the door has neither a token nor the cluster's certificate, so it must stay there. */
function leaderOf(asked: Asked): string {
  return asked.request.doorAddress ?? masterOf(asked).host;
}

function masterOf({ request }: Asked): URL {
  const known = request.agent.master();
  if (!known) throw new MarathonRefusal(404, "There is no leader");
  return new URL(known.view.api);
}

/** marathon-python needs all three configurations, and refuses keys that it does not know. */
function infoOf(asked: Asked): object {
  const { host, hostname, port, origin } = masterOf(asked);
  const { voters, version } = asked.request.agent.status();
  return {
    name: "marathon",
    version: marathonVersion,
    buildref: `covey-${version}`,
    elected: true,
    leader: leaderOf(asked),
    frameworkId: servicesRole,
    marathon_config: {
      master: host,
      hostname,
      framework_name: servicesRole,
      mesos_role: servicesRole,
      mesos_leader_ui_url: origin,
      ha: voters.length > 1,
      checkpoint: true,
      features: [],
    },
    zookeeper_config: {},
    http_config: { https_port: Number(port) },
  };
}
