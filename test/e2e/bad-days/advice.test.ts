import { adviceIn, complaintOf, diagnosticsOf } from "./advice";

const output = `production  covey_node.lab_node-1: Refreshing state...
production  ╷
            │ Warning: Node 'node-1' could not be refreshed
            │ 
            │ If it is lost, run 'covey forget node-1'.
            ╵
production  ╷
            │ Error: Service 'web' is blocked
            │ 
production  │ The job's run has failed. Run 'covey retry
            │ migrate 7'.
            ╵
`;

it("joins the lines of each diagnostic, so that a wrapped command is whole", () => {
  expect(diagnosticsOf(output, "Warning")).toHaveLength(1);
  expect(adviceIn(complaintOf(output)).commands).toEqual(["covey retry migrate 7"]);
});

it("reads all of an output that has no framed error, such as that of the synthesis", () => {
  expect(complaintOf("Error: 3 voters need 3 nodes")).toBe("Error: 3 voters need 3 nodes");
});

it.each([
  ["Run 'covey forget n1', and then 'npx covey voters'.", ["covey forget n1", "npx covey voters"]],
  ["Run 'covey forget n1'.\nRun 'covey forget n1'.", ["covey forget n1"]],
  ["Run 'covey retry job 1', or 'covey rollback web'.", ["covey retry job 1"]],
  ["Run 'covey undrain n1'. Otherwise run 'covey forget n1'.", ["covey undrain n1"]],
  ["Compare 'ssh-keygen -lf key' on the machine, then 'ssh-keygen -R h'", ["ssh-keygen -R h"]],
  ["The job's image 'app' printed 'rm -rf data'. Run covey status.", []],
])("takes the right commands from %j", (text, commands) => {
  expect(adviceIn(text)).toEqual({ commands, deploy: undefined });
});

it("deploys by the command that the output names", () => {
  const deploy = "TF_CLI_ARGS_apply=-refresh=false npx cdktf deploy";
  expect(adviceIn(`Run '${deploy}'.`)).toEqual({ commands: [], deploy });
});
