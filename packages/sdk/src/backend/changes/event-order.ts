/** Validates positions and stream events from a driver before they have any effect. */

import { BackendError } from "../../contract/index.ts";
import { formatReference } from "../../reference/index.ts";
import { checkDriverReference } from "../check-driver-reference.ts";
import type { Written } from "../driver.ts";
import type { FeedEvent, Position, StoreChange } from "../feed-event.ts";
import { typeName } from "../wrong-result.ts";

const eventShapes = 'use { type: "changes", position, changes: [] } or { type: "gap", reason }';
const changeShapes = 'use { type: "put", entry } or { type: "remove", ref }';

/** Validates the events of one connection. */
export class EventOrder {
  #last: Position | undefined;

  /**
   * @throws BackendError `internal` if the event is malformed or its position does not increase.
   */
  check(event: FeedEvent): void {
    if (event?.type === "gap") return;
    if (event?.type !== "changes" || !Array.isArray(event.changes))
      throw fault("driver.changes", `an event that is neither changes nor a gap: ${eventShapes}`);
    const position = checkPosition(event.position, "changes");
    if (this.#last !== undefined && position <= this.#last)
      throw fault(
        "driver.changes",
        `position ${position} after position ${this.#last}: positions must increase`,
      );
    for (const change of event.changes) checkChange(change, position, "driver.changes");
    this.#last = position;
  }
}

/** @throws BackendError `internal` if the value is not a bigint. */
export function checkPosition(position: unknown, method: string, owner = "driver"): Position {
  if (typeof position === "bigint") return position;
  const reason = `${owner}.${method} must provide a position as a bigint, not ${typeName(position)}`;
  throw new BackendError("internal", reason);
}

/** A call of one of the driver's methods that write. */
export interface WriteMethod {
  readonly name: string;
  /** Whether readers still see the resource as it was before the call. */
  isUnseen(): boolean;
}

/** The validated positions from {@link Written}. */
export interface WritePosition {
  readonly position: Position;
  readonly previous: Position | undefined;
  /** The driver method that returned it. */
  readonly method: WriteMethod;
}

/** @throws BackendError `internal` if `position` is missing or `previous` is not lower. */
export function checkWritePosition(written: Written | void, method: WriteMethod): WritePosition {
  if ((written as unknown) === "conflict") {
    const reason = `driver.${method.name} returned "conflict": throw a BackendError with that code`;
    throw new BackendError("internal", reason);
  }
  const position = checkPosition(written?.position, method.name);
  const previous = written?.previous;
  if (previous === undefined || checkPosition(previous, method.name) < position)
    return { position, previous, method };
  const reason = `driver.${method.name} returned previous ${previous}, which must be lower than position ${position}`;
  throw new BackendError("internal", reason);
}

/** @throws BackendError `internal`, which names the method that the change came from. */
export function checkChange(change: StoreChange, position: Position, member: string): void {
  switch (change?.type) {
    case "put": {
      const { ref, revision } = change.entry ?? {};
      checkDriverReference(ref, member);
      if (typeof revision !== "string" || revision === "")
        throw fault(member, `${formatReference(ref)} without a revision at position ${position}`);
      return;
    }
    case "remove":
      checkDriverReference(change.ref, member);
      return;
    case "damage":
      if (typeof change.damaged?.where === "string") return;
      break;
    case "mended":
      if (typeof change.where === "string") return;
      break;
  }
  throw fault(member, `a malformed change at position ${position}: ${changeShapes}`);
}

function fault(member: string, what: string): BackendError {
  return new BackendError("internal", `${member} yielded ${what}`);
}
