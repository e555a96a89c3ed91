export { type Caller, callersOf } from "./callers";
export { type Arrival, tryDatagram } from "./datagram";
