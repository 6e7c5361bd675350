/** Inserts the calls that tell the guest's kernel which statement runs. No line moves, so there are no source maps. */
import { childrenOf, lineOf, type Node, nodeIn, nodesIn } from "./tree.ts";

const UNPROBED = /^(Import|Export(All|Default)|Function|Empty|Block|Try)/;
const RETHROW = "}catch(__error){__probes.threw(__error,__line);throw __error}";
const ENTER = "const __call=__probes.enter();let __line=0;try{";
const LEAVE = `${RETHROW}finally{__probes.leave(__call)}`;

/** The walk is in source order, so the output is built from left to right. */
export function withProbes(code: string, tree: Node): string {
  let output = "const __call=null;let __line=0;";
  let copied = 0;
  const insert = (at: number, text: string): void => {
    output += code.slice(copied, at) + text;
    copied = at;
  };
  const probe = (node: Node, names: readonly string[]): string =>
    `__probes.at(__line=${lineOf(node)},"${[...new Set(names)].join(" ")}",__name=>eval(__name),__call)`;
  const around = (node: Node, before: string, after: string, names: readonly string[], inset = 0): void => {
    insert(node.start + inset, before);
    visit(node, names);
    insert(node.end - inset, after);
  };

  function visit(node: Node, outer: readonly string[]): void {
    const names = [...outer, ...declaredBy(node)];
    const isFunction = node.type.includes("Function");
    const isLoop = /^(For|While|DoWhile)/.test(node.type);
    for (const [field, child] of childrenOf(node)) {
      const isBlock = child.type === "BlockStatement";
      const isListed = Array.isArray(node[field]) && /Statement$|Declaration$/.test(child.type);
      const isBranch = (isLoop && field === "body") || (node.type === "IfStatement" && field !== "test");
      if (isFunction && field === "body") {
        if (isBlock) around(child, ENTER, LEAVE, names, 1);
        else around(child, `{${ENTER}${probe(child, names)};return `, `${LEAVE}}`, names);
      } else if (node.type === "TryStatement" && field === "block") around(child, "try{", RETHROW, names, 1);
      else if (isLoop && (field === "test" || field === "update"))
        around(child, `(${probe(child, names)},`, ")", names);
      else if (isBranch && !isBlock) around(child, `{${probe(child, names)};`, "}", names);
      else if (isListed && !UNPROBED.test(child.type)) around(child, `;${probe(child, names)};`, "", names);
      else visit(child, names);
    }
  }

  visit(tree, []);
  return output + code.slice(copied);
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
