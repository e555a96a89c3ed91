/**
 * Bytes written by hand from the field numbers in apache/mesos
 * include/mesos/v1/{mesos,master/master,quota/quota}.proto (1.11).
 */
import { bytes, type Golden } from "../../../../test/samples/golden-bytes";
import { encodeOperatorEvent, encodeOperatorResponse } from "./codec";

const cpus = { name: "cpus", type: "SCALAR", scalar: { value: 1 } };
/** name 1, type 2 = SCALAR 0, scalar 3, value 1 */
const cpusBytes = "0a0463707573 1000 1a09 09000000000000f03f";

const answers: readonly Golden<object>[] = [
  [
    "GET_AGENTS",
    {
      type: "GET_AGENTS",
      get_agents: {
        agents: [
          {
            agent_info: {
              hostname: "h",
              id: { value: "a" },
              port: 7440,
              domain: { fault_domain: { region: { name: "r" }, zone: { name: "z" } } },
            },
            active: true,
            version: "1",
            pid: "p",
            registered_time: { nanoseconds: 1 },
            total_resources: [cpus],
            allocated_resources: [cpus],
            offered_resources: [cpus],
            deactivated: true,
            drain_info: { state: "DRAINED", config: {} },
          },
        ],
      },
    },
    `08 09                              // type 1 = GET_AGENTS 9
     52 { // get_agents 10
       0a { // agents 1
         0a { // agent_info 1
           0a0168 32030a0161 40903a     // hostname 1, id 6, port 8
           52 { 0a { 0a030a0172 12030a017a } } } // domain 10, fault_domain 1, region 1, zone 2, name 1
         1001 1a0131 220170 2a020801    // active 2, version 3, pid 4, registered_time 5
         3a { ${cpusBytes} }            // total_resources 7
         42 { ${cpusBytes} }            // allocated_resources 8
         4a { ${cpusBytes} }            // offered_resources 9
         6001 6a { 0802 1200 } } }      // deactivated 12, drain_info 13, state 1 = DRAINED 2, config 2`,
  ],
  [
    "GET_FRAMEWORKS",
    {
      type: "GET_FRAMEWORKS",
      get_frameworks: {
        frameworks: [
          {
            framework_info: { user: "u", name: "n" },
            active: true,
            connected: true,
            recovered: false,
            offers: [
              {
                id: { value: "o" },
                framework_id: { value: "f" },
                agent_id: { value: "a" },
                hostname: "h",
              },
            ],
            allocated_resources: [cpus],
            offered_resources: [cpus],
          },
        ],
      },
    },
    `08 0a                                        // type 1 = GET_FRAMEWORKS 10
     5a { // get_frameworks 11
       0a { // frameworks 1
         0a { 0a0175 12016e } 1001 1801           // framework_info 1, user 1, name 2, active 2, connected 3
         3a { 0a030a016f 12030a0166 1a030a0161 220168 } // offers 7, id 1, framework_id 2, agent_id 3, hostname 4
         4a { ${cpusBytes} }                      // allocated_resources 9
         52 { ${cpusBytes} }                      // offered_resources 10
         5800 } } // recovered 11`,
  ],
  [
    "GET_QUOTA",
    {
      type: "GET_QUOTA",
      get_quota: {
        status: {
          configs: [
            { role: "r", guarantees: { cpus: { value: 1 } }, limits: { cpus: { value: 1 } } },
          ],
        },
      },
    },
    `08 12                                                   // type 1 = GET_QUOTA 18
     9a01 { // get_quota 19
       0a { // status 1
         12 { 0a0172                                         // configs 2, role 1
           12 { 0a0463707573 1209 09000000000000f03f }       // guarantees 2, key 1, value 2, value 1
           1a { 0a0463707573 1209 09000000000000f03f } } } } // limits 3, the same`,
  ],
  [
    "GET_OPERATIONS",
    {
      type: "GET_OPERATIONS",
      get_operations: {
        operations: [
          {
            framework_id: { value: "f" },
            agent_id: { value: "a" },
            info: { type: "RESERVE", id: { value: "o" } },
            latest_status: { operation_id: { value: "o" }, state: "OPERATION_FINISHED" },
            uuid: { value: "AQ==" },
          },
        ],
      },
    },
    `08 13                            // type 1 = GET_OPERATIONS 19
     a201 { // get_operations 20
       0a { // operations 1
         0a030a0166 12030a0161        // framework_id 1, agent_id 2
         1a { 0802 62030a016f }       // info 3, type 1 = RESERVE 2, id 12
         22 { 0a030a016f 1002 }       // latest_status 4, operation_id 1, state 2 = OPERATION_FINISHED 2
         32030a0101 } } // uuid 6, value 1`,
  ],
];

const events: readonly Golden<object>[] = [
  [
    "TASK_UPDATED",
    {
      type: "TASK_UPDATED",
      task_updated: {
        framework_id: { value: "f" },
        status: { task_id: { value: "t" }, state: "TASK_RUNNING" },
        state: "TASK_RUNNING",
      },
    },
    `08 03                                    // type 1 = TASK_UPDATED 3
     22 { // task_updated 4
       0a030a0166 12 { 0a030a0174 1001 } 1801 } // framework_id 1, status 2, state 3 = TASK_RUNNING 1`,
  ],
  [
    "AGENT_REMOVED",
    { type: "AGENT_REMOVED", agent_removed: { agent_id: { value: "a" } } },
    `08 05 32 05 0a030a0161 // type 1 = AGENT_REMOVED 5, agent_removed 6, agent_id 1`,
  ],
];

it.each(answers)("has an answer's bytes as Mesos has them: %s", (_what, answer, pieces) => {
  expect(encodeOperatorResponse("application/x-protobuf", answer)).toEqual(bytes(pieces));
});

it.each(events)("has an event's bytes as Mesos has them: %s", (_what, event, pieces) => {
  expect(encodeOperatorEvent("application/x-protobuf", event)).toEqual(bytes(pieces));
});
