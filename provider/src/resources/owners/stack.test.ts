import type { StatePlace } from "@covey/agent/files";
import { stackAt } from "./stack";

const local: StatePlace = {
  folder: "/shop",
  file: "/shop/terraform.web.tfstate",
  stack: "web",
  workspace: "default",
};
const backend = { bucket: "states", key: "web", secret_key: "one", token: null };
const remote: StatePlace = { ...local, file: undefined, backend };

it.each<[string, StatePlace, Partial<StatePlace>, string, boolean]>([
  ["the same file", local, {}, "laptop", true],
  ["a copy of the project", local, { file: "/copy/terraform.web.tfstate" }, "laptop", false],
  ["the same path on another machine", local, {}, "runner", false],
  ["the same backend from another machine", remote, { folder: "/build/7" }, "runner", true],
  ["a new login", remote, { backend: { ...backend, secret_key: "2", token: "3" } }, "laptop", true],
  ["another key in the bucket", remote, { backend: { ...backend, key: "b" } }, "laptop", false],
  ["another workspace", remote, { workspace: "staging" }, "laptop", false],
])("tells whether it is the same stack: %s", (...row) => {
  const [, place, change, hostname, isSame] = row;
  expect(stackAt({ ...place, ...change }, hostname).id === stackAt(place, "laptop").id).toBe(
    isSame,
  );
});

it("names a project of plain Terraform by its folder and its workspace", () => {
  const folder = "/home/ann/shop/terraform.tfstate.d/staging";
  const place = { ...local, folder, stack: undefined, workspace: "staging" };
  expect(stackAt(place, "laptop").stack).toBe("shop/staging");
});

it("names the folder in which Terraform finds a stack of CDKTF", () => {
  expect(stackAt(local, "laptop").terraform).toBe("terraform -chdir=cdktf.out/stacks/web");
  expect(stackAt({ ...local, stack: undefined }, "laptop").terraform).toBeUndefined();
});
