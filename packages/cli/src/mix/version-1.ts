/** Reads a mix record of version 1 as version 2, without writing it. */

import { createHash } from "node:crypto";
import { redactAddress } from "@engenho/sdk";
import {
  type Layout,
  mayBeLost,
  type Membership,
  type RecordedPart,
  type RecordedRoute,
} from "./rules/layout.ts";

type Part1 = Omit<RecordedPart, "keys" | "earlierKeys"> & { readonly key: string };

interface Layout1 extends Pick<
  Layout,
  "generation" | "writer" | "isAdopted" | "routes" | "unfinished"
> {
  /** A store with a lower generation is an old copy of a part. */
  readonly oldest: number;
  readonly parts: readonly Part1[];
  /** The routes before the last change. */
  readonly previous: { readonly routes: readonly RecordedRoute[] } | null;
}

export interface Membership1 {
  readonly mix: string;
  readonly part: string | null;
  readonly layout: Layout1 | null;
}

/** What the cluster file and its other stores add to one record. */
export interface UpgradeContext {
  /** The memberships of version 1 in all stores. */
  readonly all: readonly Membership1[];
  readonly retired: readonly string[];
  /** Beside a shared store, version 1 lists a store of Leases only if that is shared too. */
  readonly hasSharedStore: boolean;
  /** Whether any file has noted its text. */
  readonly hasNotes: boolean;
}

const withoutFile: UpgradeContext = { all: [], retired: [], hasSharedStore: true, hasNotes: false };

export function upgrade(
  membership: Membership1,
  context: UpgradeContext = withoutFile,
): Membership {
  const { mix, layout } = membership;
  const part = membership.part ?? "optional";
  if (layout === null) return { part, layout };
  const { generation, oldest, writer, isAdopted, routes, previous, unfinished } = layout;
  const isOptional = (id: string | null): boolean => {
    const own = routes.filter((route) => route.part === id);
    return own.length > 0 && mayBeLost(own, context.hasSharedStore);
  };
  const converted = (some: readonly RecordedRoute[]): readonly RecordedRoute[] =>
    some.map((route) => (isOptional(route.part) ? { ...route, part: null } : route));
  const parts = layout.parts.filter(({ id }) => unfinished !== null || !isOptional(id));
  const stamp = stampOf(membership);
  const current = context.all.filter(
    (one) =>
      parts.some(({ id }) => id === one.part) && (one.layout?.generation ?? Infinity) >= oldest,
  );
  const unnoted = [...(previous ? [previous.routes] : []), ...(context.hasNotes ? [] : [routes])];
  // Version 1 shows that its last change has retired a part, but not which address that had.
  const hasRetired = previous?.routes.some(
    (route) => route.part !== null && !layout.parts.some(({ id }) => id === route.part),
  );
  const retired = hasRetired ? context.retired : [];
  return {
    part,
    layout: {
      mix,
      generation,
      stamp,
      replaces: [...new Set(current.map(stampOf))].filter((one) => one !== stamp),
      parts: parts.map(({ key, ...rest }) => ({ ...rest, keys: [key], earlierKeys: [] })),
      routes: converted(routes),
      writer,
      isAdopted,
      earlierRoutes: unnoted.map(converted),
      formerAddresses: retired.filter(
        (one) => !parts.some((it) => redactAddress(it.address) === one),
      ),
      unfinished,
    },
  };
}

/** A replica that writes version 1 raises `generation` at each start, so this leaves it out. */
function stampOf({ mix, layout }: Membership1): string {
  if (layout === null) return "";
  const ids = layout.parts.map(({ id }) => id);
  const content = JSON.stringify([mix, layout.oldest, layout.routes, ids, layout.unfinished]);
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}

export function isMembership1(value: Partial<Membership1> | null): value is Membership1 {
  if (typeof value?.mix !== "string" || value.part === undefined) return false;
  const { layout } = value;
  if (layout === null) return true;
  return (
    typeof layout?.generation === "number" &&
    Array.isArray(layout.routes) &&
    Array.isArray(layout.parts) &&
    layout.parts.every(isPart1)
  );
}

function isPart1(value: Partial<Part1> | null): boolean {
  return [value?.id, value?.address, value?.key].every((field) => typeof field === "string");
}
