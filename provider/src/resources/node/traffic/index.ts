export { type Caller, callersOf } from "./callers";
export { tryDatagram } from "./datagram";
