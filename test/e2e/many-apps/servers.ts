/** Gives the shop's program the lab's hosts and the lab's certificate authority. */
import { Host } from "@covey/constructs";
import { Lab } from "../../../scripts/lab/lab";

const { LAB_FOLDER, ACME_DIRECTORY = "", ACME_ROOT = "" } = process.env;
const { state } = new Lab(LAB_FOLDER);

export const hosts = state.hosts.map(({ address, hostKey }) =>
  Host.ssh(`root@${address}`, { privateKeyFile: state.keyFile, hostKey }),
);
export const https = { directory: ACME_DIRECTORY, directoryCa: ACME_ROOT };
