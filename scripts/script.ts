import { errorMessage } from "../agent/src/model/error-message";

/** Runs a script's `main`, which may return the exit code. An error is printed after `name`. */
export function runScript(name: string, main: () => unknown, failureCode = 1): void {
  Promise.resolve()
    .then(main)
    .then(
      (code) => {
        if (typeof code === "number") process.exitCode = code;
      },
      (error: unknown) => {
        process.stderr.write(`${name}: ${errorMessage(error)}\n`);
        process.exitCode = failureCode;
      },
    );
}
