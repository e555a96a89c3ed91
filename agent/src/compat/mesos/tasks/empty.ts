/**
 * Whether a message asks for nothing: it is missing, or has only empty values. Generated clients send
 * such messages for fields that their user has never set.
 */
export function isEmpty(value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.values(value).every(isEmpty);
  return value === undefined || value === "" || value === 0 || value === "UNKNOWN";
}
