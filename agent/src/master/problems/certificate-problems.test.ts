import { sampleNode } from "../../../test/samples/views";
import { certificateProblems } from "./certificate-problems";
import { nodeProblems } from "./node-problems";

test.each([
  [undefined, []],
  [180, []],
  [179, [{ severity: "warning", brief: "its certificate expires in 179 days" }]],
  [1, [{ severity: "error", brief: "its certificate expires in 1 day" }]],
  [0, [{ severity: "error", brief: "its certificate has expired" }]],
])("a node with %s days left", (certificateDaysLeft, problems) => {
  expect(certificateProblems([{ ...sampleNode("n1"), certificateDaysLeft }])).toMatchObject(
    problems,
  );
});

test("the authority is one problem for all nodes", () => {
  const nodes = ["n1", "n2"].map((name) => ({ ...sampleNode(name), authorityDaysLeft: 20 }));
  expect(certificateProblems(nodes)).toMatchObject([{ kind: "cluster", name: "authority" }]);
});

test("a node that gossips but does not attach is lost once the master has stopped waiting", () => {
  const node = { ...sampleNode("n1"), attached: false };
  expect(nodeProblems(node)).toEqual([]);
  expect(nodeProblems({ ...node, overdue: true })).toMatchObject([{ cause: "lost" }]);
});
