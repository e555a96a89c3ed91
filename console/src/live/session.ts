import { signal } from "@preact/signals";
import { type ConsoleAction, consolePaths, type SessionView, type SignIn } from "../contract";
import { messageOf } from "../text/words";
import { apiEvents, get, post, Refused, send } from "./api";

/** undefined: nobody is signed in. */
export const session = signal<SessionView | undefined>(undefined);
/** Why nobody is signed in; '' if that needs no reason. undefined: the agent is still being asked. */
export const signedOutBecause = signal<string | undefined>(undefined);

apiEvents.addEventListener("unauthorized", () => {
  if (session.value) end("your session has expired or was revoked");
});

// A link with a ticket that is pasted into an open console changes only the end of its address.
addEventListener("hashchange", () => {
  if (location.hash.startsWith("#ticket=")) location.reload();
});

export function may(action: ConsoleAction): boolean {
  return session.value?.may[action] ?? false;
}

/** Signs in with the ticket in the address, or else finds the session of an earlier visit. */
export async function resumeSession(): Promise<void> {
  const ticket = takeTicket();
  let reason = "";
  if (ticket !== null)
    await signIn({ ticket }).catch((error: unknown) => {
      reason = messageOf(error);
    });
  try {
    session.value ??= await get<SessionView>(consolePaths.session);
  } catch (error) {
    end(error instanceof Refused && error.status === 401 ? reason : messageOf(error));
  }
}

export async function signIn(credentials: SignIn): Promise<void> {
  session.value = await post<SessionView>(consolePaths.session, credentials);
}

export async function signOut(): Promise<void> {
  await send(consolePaths.session, { method: "DELETE" });
  end("");
}

function end(reason: string): void {
  signedOutBecause.value = reason;
  session.value = undefined;
}

/** Removes the ticket from the address, so that it reaches neither the history nor a colleague. */
function takeTicket(): string | null {
  const ticket = new URLSearchParams(location.hash.slice(1)).get("ticket");
  if (ticket !== null) history.replaceState(null, "", location.pathname + location.search);
  return ticket;
}
