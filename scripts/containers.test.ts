import { type Ask, seeContainers } from "./containers";
import { EngineRefusal } from "./engine";

/** An engine that lists two containers, and answers a look at the second with this status. */
function engineThatAnswers(status: number): Ask {
  return (method, path) => {
    if (path.startsWith("/containers/json")) return Promise.resolve([{ Id: "a" }, { Id: "b" }]);
    if (path === "/containers/a/json") return Promise.resolve({ Id: "a" });
    return Promise.reject(new EngineRefusal(`${method} ${path}`, status, "no"));
  };
}

describe("seeContainers", () => {
  it("leaves out a container that was removed after the listing", async () => {
    expect(await seeContainers(engineThatAnswers(404))).toEqual([{ Id: "a" }]);
  });

  it("fails if the engine cannot describe a container that it has", async () => {
    await expect(seeContainers(engineThatAnswers(500))).rejects.toThrow(
      "docker GET /containers/b/json: 500 no",
    );
  });
});
