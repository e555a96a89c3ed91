/** The rule by which every importer tells passwords from other text. */
import { inOptions, inScript } from "./passwords/commands";
import { byForm, ruleInText } from "./passwords/forms";
import { knownIn } from "./passwords/known";
import { joined, type Span, spanInQuotes } from "./passwords/span";

export { isDistinctive, isSecret } from "./passwords/names";

/**
 * Finds passwords inside a text, in order: by their form, after options such as `--password`, and
 * the `known` ones. That list may only grow.
 */
export function passwordsIn(text: string, known: readonly string[] = []): Span[] {
  return joined([...byForm(text), ...inScript(text), ...knownIn(text, known)]);
}

/** The passwords in each word of a command. */
export function passwordsInWords(words: readonly string[]): Span[][] {
  const found = inOptions(words);
  return words.map((word, index) => {
    // No shell reads the word, so the option's value goes on after `&` and `;`.
    const [all = "", name = ""] = /^(--?[\w.-]+)=(?!.* -)/s.exec(word) ?? [];
    const rule = ruleInText(name);
    const value = rule ? spanInQuotes(word.slice(all.length), all.length, rule) : [];
    return joined([...(found[index] ?? []), ...value, ...passwordsIn(word)]);
  });
}
