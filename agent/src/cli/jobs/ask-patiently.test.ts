import { ApiError, type Problem } from "../../contract/index";
import { askPatiently } from "./ask-patiently";

const patience = { quietMs: 60_000, giveUpMs: 60_000, againMs: 1 };

function refusal(detail: string, status = 503): ApiError {
  return new ApiError({ status, detail } as Problem, "n1");
}

/** Throws the errors one after the other, and then answers. */
function failing(...errors: Error[]): () => Promise<string> {
  return () => {
    const error = errors.shift();
    return error ? Promise.reject(error) : Promise.resolve("answer");
  };
}

it("tells each reason once, when the quiet time is over", async () => {
  const told: string[] = [];
  const ask = failing(...["a", "a", "a", "b", "b"].map((detail) => refusal(detail)));
  const afterQuiet = async (deadline: AbortSignal) => {
    if (told.length === 0) await new Promise((done) => deadline.addEventListener("abort", done));
    return ask();
  };
  const tell = (reason: string) => told.push(reason);
  expect(await askPatiently(afterQuiet, { ...patience, quietMs: 1 }, { tell })).toBe("answer");
  expect(told).toEqual(["n1 refused: a", "n1 refused: b"]);
});

it("pauses before it asks again, and ends with the last refusal", async () => {
  const ask = jest.fn(() => Promise.reject(refusal("no leader")));
  const brief = { ...patience, giveUpMs: 20, againMs: 60_000 };
  await expect(askPatiently(ask, brief, { tell: jest.fn() })).rejects.toThrow("no leader");
  expect(ask).toHaveBeenCalledTimes(1);
});

it("does not repeat a request that is wrong", async () => {
  const asked = askPatiently(failing(refusal("no such job", 404)), patience, { tell: jest.fn() });
  await expect(asked).rejects.toThrow("no such job");
});
