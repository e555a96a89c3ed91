import { waitFor } from "../../../../scripts/wait";
import { TestAuthority } from "../../../test/fakes/certificates";
import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog as log } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { TlsHolder } from "../../adapters/tls/holder";
import { createMasterDialer } from "./dialer";
import { startGrpc } from "./gate";

const address = "127.77.5.166";

async function holderOf(name: string): Promise<TlsHolder> {
  const texts = await (await TestAuthority.make(name)).issue(name, address);
  return new TlsHolder(texts, new MemoryDisk(new VirtualClock()), log);
}

test("a running server and client take a further authority, and a closed channel stops following", async () => {
  const [served, tls] = [await holderOf("n1"), await holderOf("n2")];
  const follow = tls.follow.bind(tls);
  const ends: jest.Mock[] = [];
  tls.follow = (changed) => (ends[ends.length] = jest.fn(follow(changed)));
  const server = await startGrpc({ address, port: 0, tls: served, log });
  const dialer = createMasterDialer({ tls, log });
  const isAnswered = () =>
    dialer
      .askKeys(address, server.port)
      .catch((error: unknown) => String(error).includes("still starting"));
  try {
    const ca = tls.ca + served.ca;
    await tls.set({ ca });
    expect(await isAnswered()).toBe(false);
    await served.set({ ca });
    expect(await isAnswered()).toBe(true);
    await waitFor(
      "no follower",
      () => ends.length > 0 && ends.every((end) => end.mock.calls.length === 1),
    );
  } finally {
    await server.close();
  }
});
