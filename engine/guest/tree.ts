/** A loose view of acorn's ESTree, for code that walks every kind of node. */

export interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly loc: { readonly start: { readonly line: number } };
  readonly [field: string]: unknown;
}

const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === "string";

export const lineOf = (node: Node): number => node.loc.start.line;

/** The node or nodes in a field. */
export const nodesIn = (node: Node | undefined, field: string): Node[] => [node?.[field]].flat().filter(isNode);

export const nodeIn = (node: Node | undefined, field: string): Node | undefined => nodesIn(node, field)[0];

/** In source order. A shorthand property's key is left out, because it overlaps the value. */
export function childrenOf(node: Node): [field: string, child: Node][] {
  return Object.keys(node)
    .filter((field) => field !== "key" || node["shorthand"] !== true)
    .flatMap((field) => nodesIn(node, field).map((child): [string, Node] => [field, child]))
    .sort(([, a], [, b]) => a.start - b.start);
}

/** The node and all its descendants, in source order. */
export const allIn = (node: Node): Node[] => [node, ...childrenOf(node).flatMap(([, child]) => allIn(child))];
