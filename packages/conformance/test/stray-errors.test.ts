import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { fakeBackend, fakeSubject, runAll, requirement } from "./support/fake-backend.ts";

/** Ways to produce an uncaught error. */
const ways: Readonly<Record<string, (error: Error) => void>> = {
  "a rejected promise": (dropped) => void Promise.reject(dropped),
  "an async function": (error) =>
    void (async () => {
      await turns(1);
      throw error;
    })(),
  "a timer's callback": (error) =>
    void setTimeout(() => {
      throw error;
    }, 1),
  "a rejection in a timer": (error) =>
    void new Promise((_resolve, reject) => {
      setTimeout(reject, 1, error);
    }),
  "an immediate's callback": (error) =>
    void setImmediate(() => {
      throw error;
    }),
};

const turns = (count: number) =>
  new Promise<void>((resolve) => {
    const step = (left: number): unknown => (left === 0 ? resolve() : setImmediate(step, left - 1));
    step(count);
  });

describe.each(Object.entries(ways))("%s", (_, drop) => {
  test("fails the requirement that dropped it, and no concurrent one", async () => {
    const both = Promise.withResolvers<void>();
    const bystander = (id: string) => requirement(id, () => both.promise);
    const dropping = requirement("T-2", async () => {
      drop(new Error("dropped by T-2"));
      await new Promise((resolve) => setTimeout(resolve, 10));
      both.resolve();
    });
    const tested = await runAll([bystander("T-1"), dropping, bystander("T-3")]);
    expect(tested.requirements.map(({ status }) => status)).toEqual(["passed", "failed", "passed"]);
    expect(tested.requirements[1]?.message).toBe("uncaught error: dropped by T-2");
    expect(tested.errors).toEqual([]);
  });
});

describe("an error outside any requirement", () => {
  test("is an error of the subject: dropped after the requirement had ended", async () => {
    const { promise: late, reject } = Promise.withResolvers<never>();
    const first = requirement("T-1", () => {
      void late.then(() => {});
    });
    const second = requirement("T-2", async () => {
      reject(new Error("too late"));
      await turns(3);
    });
    const tested = await runAll([first, second], fakeSubject(), { concurrency: 1 });
    expect(tested.requirements.map(({ status }) => status)).toContain("passed");
    const said = [...tested.errors, ...tested.requirements.map(({ message }) => message ?? "")];
    expect(said.filter((line) => line.includes("too late"))).toHaveLength(1);
    expect(tested.profiles.core?.result).toBe("not-conformant");
  });

  test("is an error of the subject: dropped while it was first opened", async () => {
    let opened = 0;
    const subject = fakeSubject({
      open: async () => {
        if (opened++ === 0) {
          void Promise.reject(new Error("dropped by open"));
          await turns(3);
        }
        return fakeBackend();
      },
    });
    const tested = await runAll([requirement("T-1", () => {})], subject);
    expect(tested.errors).toEqual(["uncaught error outside any requirement: dropped by open"]);
    expect(tested.profiles.core?.result).toBe("not-conformant");
  });
});

describe("the process's own listeners", () => {
  const heard: unknown[] = [];
  const listen = (error: unknown) => void heard.push(error);
  beforeEach(() => void process.on("unhandledRejection", listen));
  afterEach(() => {
    process.off("unhandledRejection", listen);
    heard.length = 0;
  });

  test("are not called during the run, and are restored afterwards", async () => {
    const before = process.listeners("unhandledRejection");
    await runAll([requirement("T-1", () => void Promise.reject(new Error("dropped")))]);
    expect(heard).toEqual([]);
    expect(process.listeners("unhandledRejection")).toEqual(before);
  });
});
