/** Plain JavaScript without imports, so that any Node can load it. */

/** Ends the process with one line if this Node is too old for the repository. */
export function requireNode() {
  if (Number.parseInt(process.versions.node, 10) >= 26) return;
  console.error(`Node 26 or later is required, but this is ${process.version}: upgrade Node`);
  process.exit(1);
}
