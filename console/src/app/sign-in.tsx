import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { signIn } from "../live/session";
import { messageOf, sentence } from "../text/words";
import { fieldText } from "../ui/action";
import { Logo } from "./header";

/** Takes the place of any page, and leaves the address alone, so that a link survives it. */
export function SignInPage({ reason }: { readonly reason: string }): VNode {
  const [problem, setProblem] = useState(reason);
  const submit = (form: HTMLFormElement): void => {
    const token = fieldText(new FormData(form), "token").trim();
    signIn({ token }).catch((error: unknown) => setProblem(messageOf(error)));
  };
  return (
    <main class="sign-in">
      <form
        class="card"
        onSubmit={(event) => {
          event.preventDefault();
          submit(event.currentTarget);
        }}
      >
        <Logo />
        <h1>Sign in to Covey</h1>
        <p>
          Run <code>covey console</code> to open this page signed in, or paste a token.
        </p>
        <label>
          Token
          <input name="token" type="password" autocomplete="off" required autofocus />
        </label>
        {problem !== "" && (
          <p class="problem" role="alert">
            {sentence(problem)}
          </p>
        )}
        <button class="primary">Sign in</button>
        <p class="quiet">
          You get the rights of the token's principal for a short session. The page does not keep
          the token.
        </p>
      </form>
    </main>
  );
}
