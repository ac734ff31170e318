/**
 * The script that a Pod's units call. It does what a kubelet would do and systemd cannot: it waits
 * for init containers and back-offs, prepares volumes, runs probes and records each container's
 * runs. It is written in bash, because Pods must keep running without this process or Node.
 */

import { readFileSync } from "node:fs";

let script: string | undefined;

/**
 * Joins the files of the package's `pod-script` folder. One file is replaced atomically, so a
 * running Pod never reads parts of two versions.
 */
export function podScript(): string {
  script ??= `# Written by engenho. Changes here are lost.\n${withSourcedFiles("pod.sh")}`;
  return script;
}

function withSourcedFiles(name: string): string {
  const text = readFileSync(new URL(`../../pod-script/${name}`, import.meta.url), "utf8");
  return text.replaceAll(/^source ([\w-]+\.sh)$/gm, (_, sourced: string) =>
    withSourcedFiles(sourced),
  );
}
