/** Undoes the stubs of the previous test file, in projects whose files share a process. */

import { vi } from "vitest";

vi.useRealTimers();
vi.unstubAllEnvs();
vi.restoreAllMocks();
