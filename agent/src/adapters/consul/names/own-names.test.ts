import { OwnNames } from "./own-names";

const client = "172.18.0.2";
const holders = [
  { container: "shop", network: "n", aliases: [], links: [["db", "241.0.0.1"]] },
  { container: "store", network: "n", aliases: ["db"], links: [] },
] as const;

/** Docker names these owners of the client's address in turn, and then fails. */
function namesWith(owners: string[]): OwnNames {
  return new OwnNames({
    holdersOf: (name) => (name === "db" ? holders : []),
    mayBeContainer: (address) => address === client,
    membersOf: () => {
      const owner = owners.shift();
      return owner
        ? Promise.resolve(new Map([[client, owner]]))
        : Promise.reject(new Error("down"));
    },
  });
}

describe("the names of a container", () => {
  it("follow the owner of an address, and stay while Docker is down", async () => {
    const names = namesWith(["shop", "other", "store"]);
    const own = { address: client, yields: false };
    for (const answer of [{ address: "241.0.0.1", yields: true }, undefined, own, own])
      expect(await names.find("db", client)).toEqual(answer);
  });

  it("cost no call for other names and strangers, and one for a burst", async () => {
    const owners = ["shop", "shop"];
    const names = namesWith(owners);
    await names.find("example.org", client);
    await names.find("db", "192.0.2.1");
    expect(owners).toHaveLength(2);
    await Promise.all([1, 2, 3].map(() => names.find("db", client)));
    expect(owners).toHaveLength(1);
  });
});
