import { GuardedAgent } from "../../test/connection/guarded-agent";
import { makeAuthority } from "../connection";
import { Contacts, connectsInTime } from "./contacts";

const access = {
  cluster: "prod",
  endpoints: ["https://10.0.0.1:7440", "https://10.0.0.2:7440"],
  ca: "",
  token: "",
};

describe("contact with a cluster", () => {
  it("is looked for once a minute, however many ask", async () => {
    let nowMs = 0;
    const looked: (readonly string[])[] = [];
    const contacts = new Contacts(
      () => nowMs,
      ({ endpoints }) => {
        looked.push(endpoints);
        return Promise.resolve(true);
      },
    );
    const asked = [contacts.reach(access), contacts.reach(access)];
    expect(await Promise.all(asked)).toEqual([true, true]);
    nowMs = 59_999;
    await contacts.reach(access);
    expect(looked).toEqual([access.endpoints]);
    nowMs = 60_000;
    await contacts.reach(access);
    expect(looked).toHaveLength(2);
  });

  it("is given up for a minute once the cluster was silent", async () => {
    let nowMs = 0;
    const contacts = new Contacts(
      () => nowMs,
      () => Promise.resolve(true),
    );
    contacts.lost(access);
    expect(await contacts.reach(access)).toBe(false);
    nowMs = 60_000;
    expect(await contacts.reach(access)).toBe(true);
  });
});

describe("a connection in time", () => {
  let agents: GuardedAgent[] = [];
  let [silent, there, ca] = ["", "", ""];
  const connects = (endpoints: string[], ms: number) =>
    connectsInTime({ ...access, ca, endpoints }, ms);

  beforeAll(async () => {
    const authority = await makeAuthority("prod", new Date());
    const [dead, alive] = [
      await GuardedAgent.start(authority),
      await GuardedAgent.start(authority),
    ];
    dead.direct = "dropped";
    agents = [dead, alive];
    [silent, there, ca] = [dead.endpoint, alive.endpoint, authority.certificate];
  });
  afterAll(() => agents.forEach((agent) => agent.stop()));

  it("needs only one agent", async () => {
    expect(await connects([silent, "https://127.0.0.1:1", there], 10_000)).toBe(true);
  });

  it("fails where all refuse, or none answers in time", async () => {
    expect(await connects(["https://127.0.0.1:1", "https://[::1]:1"], 10_000)).toBe(false);
    expect(await connects([silent], 50)).toBe(false);
  });
});
