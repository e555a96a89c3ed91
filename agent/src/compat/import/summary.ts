const todo = "TODO ";

/**
 * The remarks of an import. One that begins with "TODO " says that the app will behave differently
 * until the user acts, so those come first. Owners of the same remark share a line.
 */
export class Summary {
  private readonly owners = new Map<string, Set<string>>();

  add(text: string, owner?: string): void {
    const owners = this.owners.get(text) ?? new Set();
    this.owners.set(text, owner === undefined ? owners : owners.add(owner));
  }

  lines(): string[] {
    const [todos, others]: [string[], string[]] = [[], []];
    for (const [text, owners] of this.owners) {
      const about = owners.size === 0 ? "" : `${[...owners].join(", ")}: `;
      if (text.startsWith(todo)) todos.push(`${todo}${about}${text.slice(todo.length)}`);
      else others.push(`${about}${text}`);
    }
    return [...todos, ...others];
  }
}
