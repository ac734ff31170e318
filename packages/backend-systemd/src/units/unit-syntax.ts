/** Splits the text of a unit file into its assignments, as systemd.syntax(7) describes. */

export interface Assignment {
  readonly section: string;
  readonly key: string;
  readonly value: string;
  /** Counted from 1. The two differ if the assignment is continued with backslashes. */
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Lines that are not assignments are skipped, as systemd skips them. */
export function readAssignments(text: string): readonly Assignment[] {
  const assignments: Assignment[] = [];
  let section = "";
  for (const { content, firstLine, lastLine } of joinedLines(text)) {
    const equals = content.indexOf("=");
    if (content.startsWith("[")) {
      section = content.slice(1, -1);
    } else if (equals > 0) {
      const key = content.slice(0, equals).trim();
      const value = content.slice(equals + 1).trim();
      assignments.push({ section, key, value, firstLine, lastLine });
    }
  }
  return assignments;
}

/** The assignment that counts for a setting with one value. */
export function lastAssignment(
  assignments: readonly Assignment[],
  section: string,
  key: string,
): Assignment | undefined {
  return assignments.findLast((one) => one.section === section && one.key === key);
}

/** Whether systemd would join this line with the next: it ends in an odd number of backslashes. */
export function isContinued(line: string): boolean {
  let backslashes = 0;
  while (line.at(-1 - backslashes) === "\\") backslashes++;
  return backslashes % 2 === 1;
}

function* joinedLines(
  text: string,
): Generator<{ content: string; firstLine: number; lastLine: number }> {
  let content = "";
  let firstLine = 0;
  // The empty line at the end completes an assignment whose last line is continued.
  for (const [index, line] of [...text.split(/\r\n|\r|\n/), ""].entries()) {
    if (/^\s*[#;]/.test(line)) continue;
    if (content === "") firstLine = index + 1;
    if (isContinued(line)) {
      content += `${line.slice(0, -1)} `;
      continue;
    }
    yield { content: (content + line).trim(), firstLine, lastLine: index + 1 };
    content = "";
  }
}
