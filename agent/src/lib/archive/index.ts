export { folderSource } from "./folder";
export { pack } from "./format";
