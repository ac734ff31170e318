/** Remembers the working directory if a subject or plugin changes it while it is imported. */

let before: string | undefined;

/** Where another process must start, so that the same import leads to the same directory. */
export function startDirectory(): string | undefined {
  return before;
}

export async function notingDirectory<T>(load: () => Promise<T>): Promise<T> {
  const directory = process.cwd();
  const loaded = await load();
  if (process.cwd() !== directory) before ??= directory;
  return loaded;
}
