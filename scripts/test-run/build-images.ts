/** The program that builds the images of `npm run test:integration` while the first tests run. */
import { constants, setPriority } from "node:os";
import { ensureIntegrationImages } from "../images/integration-images";
import { say } from "./test-run";

setPriority(constants.priority.PRIORITY_LOW);
void ensureIntegrationImages(say).then(() => {
  say(`the images took ${Math.round(process.uptime())} s`);
});
