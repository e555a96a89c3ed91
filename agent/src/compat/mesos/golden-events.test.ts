/**
 * Bytes written by hand from the field numbers in apache/mesos
 * include/mesos/v1/{mesos,scheduler/scheduler}.proto (1.11).
 */
import { bytes, type Golden } from "../../../test/samples/golden-bytes";
import { encodeEvent } from "./codec";
import type { MesosEvent, MesosOffer } from "./messages";

const offer: MesosOffer = {
  id: { value: "o" },
  framework_id: { value: "f" },
  agent_id: { value: "a" },
  hostname: "h",
  resources: [
    {
      name: "disk",
      type: "SCALAR",
      scalar: { value: 1 },
      role: "*",
      allocation_info: { role: "r" },
      reservations: [{ type: "DYNAMIC", role: "r", principal: "p" }],
    },
  ],
  attributes: [{ name: "n", type: "TEXT", text: { value: "t" } }],
  url: { scheme: "http", address: { hostname: "h", ip: "i", port: 5051 }, path: "/" },
  allocation_info: { role: "r" },
};

const events: readonly Golden<MesosEvent>[] = [
  [
    "SUBSCRIBED",
    {
      type: "SUBSCRIBED",
      subscribed: {
        framework_id: { value: "f" },
        heartbeat_interval_seconds: 15,
        master_info: { id: "m", ip: 1, port: 5050, pid: "p", hostname: "h", version: "1" },
      },
    },
    `08 01                   // type 1 = SUBSCRIBED 1
     12 { // subscribed 2
       0a 03 0a0166          // framework_id 1
       11 0000000000002e40   // heartbeat_interval_seconds 2
       1a { // master_info 3
         0a016d 1001 18ba27  // id 1, ip 2, port 3
         220170 2a0168 320131 } } // pid 4, hostname 5, version 6`,
  ],
  [
    "OFFERS",
    { type: "OFFERS", offers: { offers: [offer] } },
    `08 02                        // type 1 = OFFERS 2
     1a { // offers 3
       0a { // offers 1
         0a030a016f 12030a0166 1a030a0161 220168 // id 1, framework_id 2, agent_id 3, hostname 4
         2a { // resources 5
           0a 04 6469736b         // name 1
           10 00                  // type 2 = SCALAR 0
           1a 09 09000000000000f03f // scalar 3, value 1
           32 01 2a               // role 6
           5a 03 0a0172           // allocation_info 11, role 1
           6a 08 0a0170 1a0172 2002 } // reservations 13, principal 1, role 3, type 4 = DYNAMIC 2
         3a { // attributes 7
           0a016e 1003 2a030a0174 } // name 1, type 2 = TEXT 3, text 5, value 1
         42 { // url 8
           0a 04 68747470         // scheme 1
           12 09 0a0168 120169 18bb27 // address 2, hostname 1, ip 2, port 3
           1a 01 2f } // path 3
         52 03 0a0172 } } // allocation_info 10, role 1`,
  ],
  [
    "RESCIND",
    { type: "RESCIND", rescind: { offer_id: { value: "o" } } },
    `08 03 22 05 0a030a016f // type 1 = RESCIND 3, rescind 4, offer_id 1`,
  ],
  [
    "UPDATE",
    {
      type: "UPDATE",
      update: {
        status: {
          task_id: { value: "t" },
          state: "TASK_GONE_BY_OPERATOR",
          data: "AQ==",
          message: "m",
          agent_id: { value: "a" },
          timestamp: 1,
          healthy: false,
          source: "SOURCE_EXECUTOR",
          reason: "REASON_AGENT_DRAINING",
          uuid: "Ag==",
          container_status: {
            container_id: { value: "c" },
            network_infos: [{ ip_addresses: [{ ip_address: "i" }] }],
          },
          unreachable_time: { nanoseconds: 1 },
        },
      },
    },
    `08 04                      // type 1 = UPDATE 4
     2a { // update 5
       0a { // status 1
         0a 03 0a0174           // task_id 1
         10 0c                  // state 2 = TASK_GONE_BY_OPERATOR 12
         1a 01 01               // data 3
         22 01 6d               // message 4
         2a 03 0a0161           // agent_id 5
         31 000000000000f03f    // timestamp 6
         40 00                  // healthy 8
         48 02                  // source 9 = SOURCE_EXECUTOR 2
         50 22                  // reason 10 = REASON_AGENT_DRAINING 34
         5a 01 02               // uuid 11
         6a { // container_status 13
           0a 05 2a03 120169    // network_infos 1, ip_addresses 5, ip_address 2
           22 03 0a0163 } // container_id 4, value 1
         72 02 0801 } } // unreachable_time 14, nanoseconds 1`,
  ],
  [
    "MESSAGE",
    {
      type: "MESSAGE",
      message: { agent_id: { value: "a" }, executor_id: { value: "e" }, data: "AA==" },
    },
    `08 05 32 0d 0a030a0161 12030a0165 1a0100 // type 1 = MESSAGE 5, message 6, agent_id 1, executor_id 2, data 3`,
  ],
  [
    "FAILURE",
    {
      type: "FAILURE",
      failure: { agent_id: { value: "a" }, executor_id: { value: "e" }, status: -1 },
    },
    `08 06                           // type 1 = FAILURE 6
     3a { // failure 7
       0a030a0161 12030a0165         // agent_id 1, executor_id 2
       18 ffffffffffffffffff01 } // status 3`,
  ],
  [
    "ERROR",
    { type: "ERROR", error: { message: "m" } },
    `08 07 42 03 0a016d // type 1 = ERROR 7, error 8, message 1`,
  ],
  [
    "INVERSE_OFFERS",
    {
      type: "INVERSE_OFFERS",
      inverse_offers: {
        inverse_offers: [
          {
            id: { value: "o" },
            framework_id: { value: "f" },
            agent_id: { value: "a" },
            unavailability: { start: { nanoseconds: 1 }, duration: { nanoseconds: 2 } },
          },
        ],
      },
    },
    `08 09                               // type 1 = INVERSE_OFFERS 9
     4a { // inverse_offers 9
       0a { // inverse_offers 1
         0a030a016f 1a030a0166 22030a0161 // id 1, framework_id 3, agent_id 4
         2a { 0a020801 12020802 } } }    // unavailability 5, start 1, duration 2, nanoseconds 1`,
  ],
  [
    "RESCIND_INVERSE_OFFER",
    {
      type: "RESCIND_INVERSE_OFFER",
      rescind_inverse_offer: { inverse_offer_id: { value: "o" } },
    },
    `08 0a 52 05 0a030a016f // type 1 = RESCIND_INVERSE_OFFER 10, rescind_inverse_offer 10, inverse_offer_id 1`,
  ],
  [
    "UPDATE_OPERATION_STATUS",
    {
      type: "UPDATE_OPERATION_STATUS",
      update_operation_status: {
        status: {
          operation_id: { value: "o" },
          state: "OPERATION_GONE_BY_OPERATOR",
          message: "m",
          agent_id: { value: "a" },
        },
      },
    },
    `08 0b                                 // type 1 = UPDATE_OPERATION_STATUS 11
     5a { // update_operation_status 11
       0a { // status 1
         0a030a016f 1007 1a016d            // operation_id 1, state 2 = OPERATION_GONE_BY_OPERATOR 7, message 3
         32030a0161 } } // agent_id 6`,
  ],
  ["HEARTBEAT", { type: "HEARTBEAT" }, `08 08 // type 1 = HEARTBEAT 8`],
];

it.each(events)("has an event's bytes as Mesos has them: %s", (_what, event, pieces) => {
  expect(encodeEvent("application/x-protobuf", event)).toEqual(bytes(pieces));
});
