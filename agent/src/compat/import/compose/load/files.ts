/** The loader's view of the disk. Paths are absolute, and `-` is the standard input. */
export interface Files {
  /** The file's text, or undefined if there is no such file. Throws UsageError if it is unreadable. */
  read(path: string): string | undefined;
  isDirectory(path: string): boolean;
}
