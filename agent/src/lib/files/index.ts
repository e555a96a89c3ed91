export { runCompiled } from "./compiled";
export {
  moveIntoPlace,
  moveIntoPlaceSync,
  replaceFile,
  replaceFileSync,
  syncFolder,
} from "./replace";
export { findState, type StatePlace, textOf } from "./terraform-state";
