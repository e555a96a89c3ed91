/** An agent begins a task's progress with these words while it pulls. Masters of other versions read them. */
const words = "pulling image ";

export function pullingSentence(image: string): string {
  return `${words}${image}`;
}

export function isPulling(progress: string | undefined): boolean {
  return progress?.startsWith(words) ?? false;
}
