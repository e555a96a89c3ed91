/** A program without a cluster: stack `app` reads a value of `base`. `wish.json` in the project sets the rest. */
import { readFileSync } from "node:fs";
import * as cdktn from "cdktn";

export interface Wish {
  readonly text?: string;
  readonly withApp?: boolean;
  /** The variables `word` and `password` reach the resource. */
  readonly withVariables?: boolean;
  /** A further resource is made by this command of the shell, in the project's folder. */
  readonly command?: string;
  readonly backend?: string;
  readonly forgetsSynth?: boolean;
}

const wish = JSON.parse(readFileSync("wish.json", "utf8")) as Wish;
const app = new cdktn.App();
// It is declared first, so that only its dependency can put it last.
const user = wish.withApp ? new cdktn.TerraformStack(app, "app") : undefined;
const base = new cdktn.TerraformStack(app, "base");
const address = wish.backend;
if (address) new cdktn.HttpBackend(base, { address, lockAddress: address, unlockAddress: address });
const variable = (name: string, sensitive: boolean): unknown =>
  wish.withVariables && new cdktn.TerraformVariable(base, name, { sensitive }).value;
const one = new cdktn.DataResource(base, "one", {
  input: {
    text: wish.text ?? "a",
    word: variable("word", false),
    from: app.node.tryGetContext("from") as unknown,
  },
  triggersReplace: { password: variable("password", true) },
});
new cdktn.TerraformOutput(base, "text", { value: wish.text ?? "a" });
if (wish.command !== undefined)
  new cdktn.DataResource(base, "slow", {
    dependsOn: [one],
    provisioners: [{ type: "local-exec", command: wish.command, workingDir: process.cwd() }],
  });
if (user) new cdktn.DataResource(user, "two", { input: { base: one.id, text: wish.text } });
if (!wish.forgetsSynth) app.synth();
