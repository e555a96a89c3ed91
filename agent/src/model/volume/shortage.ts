/** The resource of which a copy's file system has none left. */
export type Shortage = "bytes" | "inodes";
