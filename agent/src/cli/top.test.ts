import { type ApiClient, ApiError } from "../contract/index";
import { topQuestion } from "./top";

const added = (service: string | undefined, answer: Promise<unknown>) =>
  topQuestion(service).add?.([], { requests: () => answer } as unknown as ApiClient, {});

test("shows the requests of the named service, and names a silent node", async () => {
  const figures = { perSecond: 5, requests: 300, errors: 1, p50Ms: 0.5, p95Ms: 85 };
  const services = ["web", "api"].map((service) => ({ service, ...figures }));
  expect((await added("web", Promise.resolve({ services, silent: ["n2"] })))?.split("\n")).toEqual([
    "",
    "Requests in the last minute, without n2, which did not answer:",
    "SERVICE  REQUESTS/S  ERRORS   MEDIAN  P95",
    "web      5.00        0.333 %  1 ms    85 ms",
    "",
  ]);
});

test("says why the figures are missing, unless the caller has no right to them", async () => {
  const forbidden = new ApiError({ status: 403 } as never, "n1");
  expect(await added(undefined, Promise.reject(forbidden))).toBe("");
  expect(await added(undefined, Promise.reject(new Error("no answer")))).toContain("no answer");
  const onlySilent = Promise.resolve({ services: [], silent: ["n2"] });
  expect(await added(undefined, onlySilent)).toContain("n2, which did not answer");
});
