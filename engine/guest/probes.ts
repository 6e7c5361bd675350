/** Inserts the calls that tell the guest's kernel which statement runs. No line moves, so there are no source maps. */
import { allIn, childrenOf, lineOf, type Node, nodeIn, nodesIn } from "./tree.ts";

const UNPROBED = /^(Import|Export(All|Default)|Function|Empty|Block|Try)/;
const RETHROW = "}catch(__error){__probes.threw(__error,__line);throw __error}";
/** Each depth of functions has its own variable, so that a closure can name the call that made it. */
const enter = (depth: number): string => `const __call${depth}=__probes.enter(__call${depth - 1});let __line=0;try{`;
const leave = (depth: number): string => `${RETHROW}finally{__probes.leave(__call${depth})}`;

/** The walk is in source order, so the output is built from left to right. */
export function withProbes(code: string, tree: Node): string {
  let output = "const __call0=null;let __line=0;";
  let depth = 0;
  let copied = 0;
  const insert = (at: number, text: string): void => {
    output += code.slice(copied, at) + text;
    copied = at;
  };
  const fallbacks = new Set(allIn(tree).flatMap((node) => (node.type === "CatchClause" ? returnsIn(node) : [])));
  const guards = new Set(allIn(tree).flatMap((node) => (node.type === "IfStatement" ? returnsIn(node) : [])));
  const kindOf = (node: Node): string => (fallbacks.has(node) ? "atFallback" : guards.has(node) ? "if" : "at");
  const probe = (node: Node, names: readonly string[]): string =>
    `__probes.${kindOf(node)}(__line=${lineOf(node)},"${[...new Set(names)].join(" ")}",__name=>eval(__name),__call${depth})`;
  const around = (node: Node, before: string, after: string, names: readonly string[], inset = 0): void => {
    insert(node.start + inset, before);
    visitValue(node, names);
    insert(node.end - inset, after);
  };

  /** Only for a node that a call can wrap, which a link of an optional chain is not. */
  function visitValue(node: Node, names: readonly string[]): void {
    const isCall = /^(Call|New|Chain)Expression/.test(node.type);
    if (!isCall && node.type !== "AwaitExpression") return visit(node, names);
    insert(node.start, isCall ? " __probes.made(" : " __probes.resumed(");
    visit(node, names);
    insert(node.end, isCall ? `,${lineOf(node)})` : `,__call${depth})`);
  }

  function visit(node: Node, outer: readonly string[]): void {
    const names = [...outer, ...declaredBy(node)];
    const isFunction = node.type.includes("Function");
    const isLoop = /^(For|While|DoWhile)/.test(node.type);
    for (const [field, child] of childrenOf(node)) {
      const isBlock = child.type === "BlockStatement";
      const isListed = Array.isArray(node[field]) && /Statement$|Declaration$/.test(child.type);
      const isBranch = (isLoop && field === "body") || (node.type === "IfStatement" && field !== "test");
      if (isFunction && field === "body") {
        depth += 1;
        if (isBlock) around(child, enter(depth), leave(depth), names, 1);
        else around(child, `{${enter(depth)}${probe(child, names)};return `, `${leave(depth)}}`, names);
        depth -= 1;
      } else if (node.type === "TryStatement" && field === "block") around(child, "try{", RETHROW, names, 1);
      else if (isLoop && (field === "test" || field === "update"))
        around(child, `(${probe(child, names)},`, ")", names);
      else if (isBranch && !isBlock) around(child, `{${probe(child, names)};`, "}", names);
      else if (isListed && !UNPROBED.test(child.type)) around(child, `;${probe(child, names)};`, "", names);
      else if (node.type === "ThrowStatement") around(child, " __probes.throws((", `),${lineOf(node)})`, names);
      else if (node["operator"] === "typeof") around(child, `(${guardOf(child)}__probes.unlessGap(`, "))", names);
      else if (/^(callee|object|tag)$/.test(field) || /^(Await|Chain)/.test(node.type)) visit(child, names);
      // A wrapped chain would lose its receiver in `(a?.b)()`, and its reference in `delete a?.b`.
      else if (child.type === "ChainExpression" && nodeIn(child, "expression")?.type !== "CallExpression")
        visit(child, names);
      else visitValue(child, names);
    }
  }

  visit(tree, []);
  return output + code.slice(copied);
}

/** The return statements in a node, without those of its inner functions. */
function returnsIn(node: Node): Node[] {
  if (node.type === "ReturnStatement") return [node];
  return node.type.includes("Function") ? [] : childrenOf(node).flatMap(([, child]) => returnsIn(child));
}

/** `typeof` accepts an undeclared variable, but a probe's argument does not. */
function guardOf(operand: Node | undefined): string {
  if (operand?.type === "ParenthesizedExpression") return guardOf(nodeIn(operand, "expression"));
  return operand?.type === "Identifier" ? `typeof ${operand["name"] as string}=="undefined"?void 0:` : "";
}

/** The variables that a node brings into scope. `var` is treated like `let`. */
function declaredBy(node: Node): string[] {
  const fields = Array.isArray(node["body"]) ? ["body"] : ["init", "left"];
  const declared = fields
    .flatMap((field) => nodesIn(node, field))
    .flatMap((one) => nodesIn(nodeIn(one, "declaration") ?? one, "declarations"))
    .flatMap((one) => nodesIn(one, "id"));
  return [...nodesIn(node, "params"), ...nodesIn(node, "param"), ...declared].flatMap(namesIn);
}

function namesIn(pattern: Node): string[] {
  if (pattern.type === "Identifier") return [pattern["name"] as string];
  return ["properties", "elements", "value", "left", "argument"]
    .flatMap((field) => nodesIn(pattern, field))
    .flatMap(namesIn);
}
