/** Runs before each file of a project whose files share processes: what the last one has left stubbed is undone. */

import { vi } from "vitest";

vi.useRealTimers();
vi.unstubAllEnvs();
vi.restoreAllMocks();
