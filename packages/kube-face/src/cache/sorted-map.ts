/**
 * An immutable map in the order of its keys. It is a weight-balanced tree: a change copies one
 * path and shares the rest, so keeping an old state costs nothing, and the sizes of the subtrees
 * count a range without visiting it.
 */

/** The keys from `from` up to, and without, `to`. */
export interface KeyRange {
  readonly from: string;
  /** Undefined for no upper bound. */
  readonly to: string | undefined;
}

interface Entry<Value> {
  readonly key: string;
  readonly value: Value;
}

interface Node<Value> extends Entry<Value> {
  readonly left: Tree<Value>;
  readonly right: Tree<Value>;
  readonly size: number;
}

type Tree<Value> = Node<Value> | undefined;

/** A subtree may weigh this many times as much as its sibling. */
const maxImbalance = 3;
/** One rotation is enough while the inner grandchild weighs less than this many outer ones. */
const singleRotationRatio = 2;

export class SortedMap<Value> {
  readonly #root: Tree<Value>;

  private constructor(root: Tree<Value>) {
    this.#root = root;
  }

  static from<Value>(map: ReadonlyMap<string, Value>): SortedMap<Value> {
    const keys = [...map.keys()].sort();
    const build = (start: number, end: number): Tree<Value> => {
      if (start === end) return undefined;
      const middle = (start + end) >>> 1;
      const key = keys[middle] as string;
      const entry = { key, value: map.get(key) as Value };
      return join(build(start, middle), entry, build(middle + 1, end));
    };
    return new SortedMap(build(0, keys.length));
  }

  with(key: string, value: Value): SortedMap<Value> {
    return new SortedMap(insert(this.#root, { key, value }));
  }

  without(key: string): SortedMap<Value> {
    return new SortedMap(remove(this.#root, key));
  }

  count({ from, to }: KeyRange): number {
    const end = to === undefined ? sizeOf(this.#root) : countBelow(this.#root, to);
    return Math.max(0, end - countBelow(this.#root, from));
  }

  *values({ from, to }: KeyRange): Generator<Value, void> {
    const ancestors: Node<Value>[] = [];
    let next = this.#root;
    for (;;) {
      while (next !== undefined) {
        const isInRange = next.key >= from;
        if (isInRange) ancestors.push(next);
        next = isInRange ? next.left : next.right;
      }
      const node = ancestors.pop();
      if (node === undefined || (to !== undefined && node.key >= to)) return;
      yield node.value;
      next = node.right;
    }
  }
}

function sizeOf<Value>(tree: Tree<Value>): number {
  return tree?.size ?? 0;
}

function weightOf<Value>(tree: Tree<Value>): number {
  return sizeOf(tree) + 1;
}

function countBelow<Value>(tree: Tree<Value>, key: string): number {
  if (tree === undefined) return 0;
  if (key <= tree.key) return countBelow(tree.left, key);
  return weightOf(tree.left) + countBelow(tree.right, key);
}

function insert<Value>(tree: Tree<Value>, entry: Entry<Value>): Node<Value> {
  if (tree === undefined || entry.key === tree.key) return join(tree?.left, entry, tree?.right);
  return entry.key < tree.key
    ? balance(insert(tree.left, entry), tree, tree.right)
    : balance(tree.left, tree, insert(tree.right, entry));
}

function remove<Value>(tree: Tree<Value>, key: string): Tree<Value> {
  if (tree === undefined) return undefined;
  if (key < tree.key) return balance(remove(tree.left, key), tree, tree.right);
  if (key > tree.key) return balance(tree.left, tree, remove(tree.right, key));
  if (tree.right === undefined) return tree.left;
  let successor = tree.right;
  while (successor.left !== undefined) successor = successor.left;
  return balance(tree.left, successor, remove(tree.right, successor.key));
}

function join<Value>(left: Tree<Value>, entry: Entry<Value>, right: Tree<Value>): Node<Value> {
  const size = sizeOf(left) + 1 + sizeOf(right);
  return { key: entry.key, value: entry.value, left, right, size };
}

/** Joins two subtrees that were balanced until one of them gained or lost an entry. */
function balance<Value>(left: Tree<Value>, entry: Entry<Value>, right: Tree<Value>): Node<Value> {
  if (right !== undefined && weightOf(right) > maxImbalance * weightOf(left)) {
    const { left: inner, right: outer } = right;
    if (inner === undefined || weightOf(inner) < singleRotationRatio * weightOf(outer))
      return join(join(left, entry, inner), right, outer);
    return join(join(left, entry, inner.left), inner, join(inner.right, right, outer));
  }
  if (left !== undefined && weightOf(left) > maxImbalance * weightOf(right)) {
    const { right: inner, left: outer } = left;
    if (inner === undefined || weightOf(inner) < singleRotationRatio * weightOf(outer))
      return join(outer, left, join(inner, entry, right));
    return join(join(outer, left, inner.left), inner, join(inner.right, entry, right));
  }
  return join(left, entry, right);
}
