/** Whether the JSON text opens more than `most` arrays and objects within each other. */
export function isNestedDeeper(json: string, most: number): boolean {
  let depth = 0;
  let inString = false;
  for (let at = 0; at < json.length && depth <= most; at++) {
    const character = json.charAt(at);
    if (character === '"') inString = !inString;
    else if (character === "\\") at++;
    else if (!inString)
      depth += Number("[{".includes(character)) - Number("]}".includes(character));
  }
  return depth > most;
}
