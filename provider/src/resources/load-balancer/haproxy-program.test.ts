import { digestOf } from "../../connection";
import { haproxyProgram } from "./haproxy-program";

const listeners = [{ mode: "http" }] as never;

test("the program is the pinned one; if not, add a line to the changelog: load balancers restart", () => {
  expect(digestOf(haproxyProgram({ listeners, lacksRequestLog: true }))).toBe(
    "485eb7159c52e573ce22f79d21c6bbe761b4c00859872de5e36335d0e9386ced",
  );
});

test("the program fits into one word of an entrypoint, as agents since 0.1.0 limit it", () => {
  expect(haproxyProgram({ listeners, serves_domains: true }).length).toBeLessThanOrEqual(4096);
});
