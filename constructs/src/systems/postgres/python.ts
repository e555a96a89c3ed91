/** The command that runs a file of the folder `program` in a member's container. */
export function python(file: string, ...words: string[]): string[] {
  return ["python3", "-B", `/program/${file}`, ...words];
}
