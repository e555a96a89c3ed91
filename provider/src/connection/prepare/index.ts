export { commandsFor, engineFaultsOf, lacksOf, obstaclesOf, wireguardObstacleOf } from "./needs";
export type { Survey } from "./needs";
export { awaitCloudInit, installMissing, surveyMachine } from "./prepare";
