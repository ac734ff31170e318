/** Job runners: a pool of worker threads that use blocking calls, and an in-process alternative. */

import { Worker } from "node:worker_threads";
import { BackendError } from "@engenho/sdk";
import type { FileOperations } from "../file-operations.ts";
import type { PackedFiles } from "../reading/file-pack.ts";
import { inProcessReader, type ReadOne } from "../reading/in-process-reader.ts";
import type { Listing } from "../reading/listing.ts";
import type {
  PackedListing,
  WorkerReply,
  WorkerPlace,
  WorkerRequest,
  WorkerValue,
} from "./file-worker.ts";
import type { Job, JobResult, JobRunner } from "./job.ts";
import { packJobs } from "./pack-jobs.ts";
import { type JobPlace, runJobs } from "./run-job.ts";

/**
 * Threads mostly wait for fsync, and a disk serves several at once. On two cores, more threads than
 * this cost more CPU than they gained in throughput.
 */
const maxThreads = 8;

/** Reading this many files takes about as long as starting a thread. */
const filesPerThread = 64;

/**
 * Runs jobs on the calling thread with the given file operations.
 *
 * @param readOne Reads one file. Defaults to `readRegularFile`.
 */
export function inProcessRunner(
  place: WorkerPlace,
  operations: FileOperations,
  readOne?: ReadOne,
): JobRunner {
  const jobPlace: JobPlace = { ...place, operations };
  let before: Promise<unknown> = Promise.resolve();
  const runInOrder: JobRunner["run"] = (jobs) => {
    const result = before.then(() => runJobs(jobPlace, jobs));
    before = result.catch(() => undefined);
    return result;
  };
  return {
    ...inProcessReader(place.root, readOne),
    parallel: 4, // the default size of libuv's thread pool
    run: place.inOrder === true ? runInOrder : (jobs) => runJobs(jobPlace, jobs),
    close: () => Promise.resolve(),
  };
}

/**
 * Runs jobs on worker threads, which start on demand. If the system refuses another thread, the
 * existing ones share the work.
 */
export function threadRunner(place: WorkerPlace): JobRunner {
  let threads: Thread[] = [];
  let limit = place.inOrder === true ? 1 : maxThreads;
  let isClosed = false;
  const startThread = (): Thread => {
    try {
      const thread = new Thread(place);
      threads.push(thread);
      return thread;
    } catch (error) {
      limit = Math.max(1, threads.length);
      const [other] = threads;
      if (other !== undefined) return other;
      throw cannotStart(error);
    }
  };
  /** The live threads. Throws after close, because a thread started then would never be stopped. */
  const liveThreads = (): readonly Thread[] => {
    if (isClosed) throw new BackendError("closed", "the store is closed", { outcome: "none" });
    threads = threads.filter(({ hasEnded }) => !hasEnded);
    return threads;
  };
  /** An idle thread, else a new one, else a busy one. */
  const next = (): Thread => {
    const live = liveThreads();
    const free = live.find(({ isBusy }) => !isBusy);
    const busy = live.length < limit ? undefined : live[0];
    return free ?? busy ?? startThread();
  };
  /** The least busy thread, for work that takes less time than starting a new one. */
  const leastBusy = (): Thread => leastBusyOf(liveThreads()) ?? startThread();
  /**
   * Runs work on a thread. If the thread fails to start, nothing has happened, so retry on a
   * running thread.
   */
  const runOn = async <T>(thread: Thread, work: (thread: Thread) => Promise<T>): Promise<T> => {
    try {
      return await work(thread);
    } catch (error) {
      // An ordered runner has no other thread, and an append's buffer was already transferred to
      // this one.
      if (thread.hasStarted || place.inOrder === true) throw error;
      const other = leastBusyOf(liveThreads().filter(({ hasStarted }) => hasStarted));
      if (other === undefined) throw error;
      return work(other);
    }
  };
  return {
    get parallel() {
      return limit;
    },
    run: async (jobs) => runOn(next(), (thread) => thread.run(jobs)),
    list: async (directory) => runOn(leastBusy(), (thread) => thread.list(directory)),
    read: async (directory, names, bytes) =>
      runOn(names.length < filesPerThread ? leastBusy() : next(), (thread) =>
        thread.read(directory, names, bytes),
      ),
    close: async () => {
      isClosed = true;
      await Promise.all(threads.map((thread) => thread.end()));
    },
  };
}

/** The thread with the fewest pending requests. */
function leastBusyOf(threads: readonly Thread[]): Thread | undefined {
  return threads.reduce<Thread | undefined>(
    (a, b) => (a !== undefined && a.waiting <= b.waiting ? a : b),
    undefined,
  );
}

function cannotStart(cause: unknown): BackendError {
  const reason = `cannot start a worker thread: ${(cause as Error).message}`;
  return new BackendError("unavailable", reason, { outcome: "none", cause });
}

/** The worker script is `.ts` in a checkout and `.js` in the built package. */
const script = new URL(
  import.meta.url.endsWith(".ts") ? "./file-worker.ts" : "./file-worker.js",
  import.meta.url,
);

/** One worker thread and its queue of unanswered requests. */
class Thread {
  readonly #worker: Worker;
  readonly #pending: PromiseWithResolvers<WorkerValue>[] = [];
  #hasStarted = false;
  #end: Error | undefined;

  constructor(place: WorkerPlace) {
    // Do not pass this process's loaders, inspector flags or NODE_OPTIONS to the worker.
    const name = "engenho-fs";
    // Keep the compile cache: without it, a worker takes three times as long to start from source.
    const cache = process.env["NODE_COMPILE_CACHE"];
    const env = cache === undefined ? {} : { NODE_COMPILE_CACHE: cache };
    // A worker keeps nothing between jobs, so a larger young generation would only hold garbage.
    const resourceLimits = { maxYoungGenerationSizeMb: 6 };
    const options = { workerData: place, execArgv: [], env, name, resourceLimits };
    this.#worker = new Worker(script, options);
    this.#worker.unref();
    this.#worker.once("online", () => (this.#hasStarted = true));
    this.#worker.on("message", (answer: WorkerReply) => {
      const reply = this.#pending.shift();
      if (this.#pending.length === 0) this.#worker.unref();
      if ("value" in answer) reply?.resolve(answer.value);
      else reply?.reject(Object.assign(new Error(answer.error), { code: answer.errno }));
    });
    this.#worker.on("error", (error: Error) => this.#ended(error));
    this.#worker.on("exit", () => this.#ended(new Error("a worker thread exited unexpectedly")));
  }

  /** The number of unanswered requests. */
  get waiting(): number {
    return this.#pending.length;
  }

  get isBusy(): boolean {
    return this.waiting > 0;
  }

  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  async run(jobs: readonly Job[]): Promise<readonly JobResult[]> {
    const packed = packJobs(jobs);
    return (await this.#request({ jobs: packed.jobs }, packed.transfer)) as readonly JobResult[];
  }

  async list(directory: string): Promise<Listing> {
    const listing = (await this.#request({ list: directory })) as PackedListing;
    return { ...listing, files: listing.files === "" ? [] : listing.files.split("/") };
  }

  async read(directory: string, names: readonly string[], limit: number): Promise<PackedFiles> {
    return (await this.#request({ directory, names: names.join("/"), limit })) as PackedFiles;
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }

  #request(request: WorkerRequest, transfer: ArrayBuffer[] = []): Promise<WorkerValue> {
    if (this.#end !== undefined) return Promise.reject(this.#end);
    const reply = Promise.withResolvers<WorkerValue>();
    this.#pending.push(reply);
    this.#worker.ref(); // a pending write keeps the process alive; an idle store does not
    this.#worker.postMessage(request, transfer);
    return reply.promise;
  }

  #ended(error: Error): void {
    // A thread that never started has done nothing, and a later attempt may succeed: report
    // `unavailable`.
    this.#end ??= this.#hasStarted ? error : cannotStart(error);
    for (const reply of this.#pending.splice(0)) reply.reject(this.#end);
  }
}
