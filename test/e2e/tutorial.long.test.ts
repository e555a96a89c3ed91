/** A new user follows docs/start/tutorial.md on three hosts: its files, its commands and their output. */
import { TutorialReader } from "./tutorial-reader";

jest.setTimeout(1_800_000);

let reader: TutorialReader;

beforeAll(async () => {
  reader = await TutorialReader.create();
  await reader.setUp({ cloud: false });
});

afterAll(() => reader.leave());

it("leads from an empty folder to a restored database", async () => {
  await reader.build();
  expect(await reader.remove()).toBe("");
});
