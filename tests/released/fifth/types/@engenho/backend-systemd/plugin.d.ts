/** Addresses of this machine's systemd: `systemd:`, `systemd:user` and `systemd:pods`. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens `systemd:` (system units), `systemd:user` (the user's units) and `systemd:pods` (Pods). All
 * accept the parameter `adopt`; `systemd:pods` also accepts `runtime` and `pauseImage`.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map