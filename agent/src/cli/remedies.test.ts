import { CommandLine } from "../../test/benches/command-line";
import { problemTable } from "../contract/problem-table";

// TypeScript wants this ending in an import(), and jest does not resolve it.
jest.mock("./backup/back-up.js", () => jest.requireActual<object>("./backup/back-up"), {
  virtual: true,
});

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.163");
});
beforeEach(async () => {
  await line.start();
  // `covey reboot` works only in the cluster's project.
  line.files["/home/me/project/terraform.tfstate"] = line.state("demo");
});
afterEach(() => line.close());

const commands = Object.values(problemTable)
  .flatMap((rows) => Object.values(rows))
  .flatMap(({ remedy }) => [...(remedy.match(/(?<=`covey )[^`]+/g) ?? [])])
  // It would test the machine that runs this test.
  .filter((command) => !command.startsWith("doctor"));

test.each([...new Set(commands)])("the remedy 'covey %s' reaches the agent", async (command) => {
  // The agent then refuses each request alike, whatever the cluster has.
  line.env["COVEY_TOKEN"] = "not-the-token-of-this";
  const words = command.replace(/\bN\b/, "0").toLowerCase().split(" ");
  const { error } = await line.run(...words);
  expect(error).toContain("does not belong to this cluster");
});
