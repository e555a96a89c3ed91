/** The cluster's `backup` as lines of a program, for `covey init` and `covey import`. */

const credentialsByKind: Readonly<Record<string, readonly string[]>> = {
  s3: ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"],
  sftp: ["SSH_KEY", "SSH_KNOWN_HOSTS"],
  rest: ["RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD"],
};

function credentialsOf(repository: string): readonly string[] {
  return credentialsByKind[repository.split(":")[0] ?? ""] ?? [];
}

/** The variables of Terraform that `backupLines` declares. */
export function backupVariables(repository: string): string[] {
  return ["backup_password", ...credentialsOf(repository).map((name) => name.toLowerCase())];
}

export function backupLines(repository = "s3:HOST/BUCKET"): string[] {
  const secret = (name: string): string => `secretVariable(stack, "${name.toLowerCase()}")`;
  const credentials = credentialsOf(repository).map((name) => `    ${name}: ${secret(name)},`);
  return [
    "backup: {",
    `  repository: ${JSON.stringify(repository)},`,
    `  password: ${secret("backup_password")}, // Keep a copy: no backup opens without it.`,
    ...(credentials.length > 0 ? ["  credentials: {", ...credentials, "  },"] : []),
    "},",
  ];
}
