import { failFast, waitFor } from "../../../scripts/wait";
import { followExits } from "../../src/adapters/grpc/containerd-exits";
import type { ContainerEnd, ContainerEvent } from "../../src/ports/containers";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, engineProbe } from "./engine";

jest.setTimeout(60_000);

interface Told {
  readonly kind: ContainerEvent["kind"];
  readonly ended: ContainerEnd;
}

/** containerd's event comes before Docker's. */
const byKind = (one: Told, other: Told): number => (one.kind < other.kind ? 1 : -1);

describeWith("docker", engineProbe, "the containerd of a real engine", () => {
  const engine = new TestEngine("exits", "127.77.9.1");
  const containers = engine.connect({ exits: followExits });
  const over = new AbortController();

  beforeAll(() => buildTestImage());
  afterAll(() => {
    over.abort();
    engine.cleanUp();
  });

  it("tells the end of a container as Docker does, which is later", async () => {
    const ends: Told[] = [];
    containers.watch((event) => {
      if ("ended" in event) ends.push({ kind: event.kind, ended: event.ended });
    }, over.signal);
    // Events from before both streams were open are not repeated.
    const [exited, changed] = await waitFor(
      "an end that both have told",
      failFast(30_000),
      async () => {
        const id = await containers.create(engine.task("ended"));
        await containers.start(id);
        await containers.stop(id, 0);
        await containers.remove(id);
        const told = ends.filter(({ ended }) => ended.containerId === id);
        return told.length === 2 ? told.sort(byKind) : undefined;
      },
    );
    expect(exited).toEqual({ kind: "exited", ended: changed?.ended });
  });
});
