/** Follows an imported value through the project's files to the place that makes it. Nothing is run. */
import type { ImportedFiles } from "../../labs/own/draft.ts";
import { allIn, childrenOf, type Node, nodeIn, nodesIn } from "../tree.ts";
import { importKey, isRelative } from "./import-paths.ts";
import { requiredBy } from "./module.ts";
import { type ProjectFile, projectFile } from "./project-file.ts";
import { isFunction, nameOf } from "./uses.ts";

export interface Written {
  readonly kind: "written";
  readonly file: ProjectFile;
  readonly node: Node;
}

export interface Packaged {
  readonly kind: "package";
  readonly name: string;
  /** The members and calls that lead from the package to the value, such as `.createClient().connect()`. */
  readonly path: string;
  /** The first of those calls. There are several if the value is made in one of several places. */
  readonly calls: readonly Written[];
}

/** Where a function here gives undefined instead, the file that would tell is absent. */
export type Origin =
  Written | Packaged | { readonly kind: "module"; readonly file: ProjectFile } | { readonly kind: "unclear" };

const UNCLEAR: Origin = { kind: "unclear" };
/** Definitions can refer to each other in a cycle. */
const following = new Set<Node>();

const isClassOrigin = (origin: Origin | undefined): boolean =>
  origin?.kind === "written" && /^Class[DE]/.test(origin.node.type);

/** What `require` returns for a specifier in the file with the key `importer`. */
export function moduleAt(files: ImportedFiles, importer: string, specifier: string): Origin | undefined {
  if (!isRelative(specifier))
    return importer === "" ? undefined : { kind: "package", name: specifier, path: "", calls: [] };
  const key = importKey(importer, specifier);
  if (!Object.hasOwn(files, key)) return undefined;
  const file = projectFile(files, key);
  if (file === undefined) return UNCLEAR;
  const whole = file.assignedTo("module.exports");
  return whole.length === 0 || file.isPatched("module.exports") ? { kind: "module", file } : oneOf(file, whole);
}

/** What one specifier of an `import` or `export … from` statement takes from a module. */
export function takenBy(specifier: Node, module: Origin | undefined): Origin | undefined {
  if (/Namespace|All/.test(specifier.type)) return module;
  const field = specifier.type === "ExportSpecifier" ? "local" : "imported";
  const name = nameOf(nodeIn(specifier, field)) || "default";
  return name === "default" && module?.kind !== "module" ? module : memberOf(module, name);
}

function exportOf(file: ProjectFile, name: string): Origin | undefined {
  const own = file.exported(name);
  if (own !== undefined) return originOf(file, own);
  const assigned = [`exports.${name}`, `module.exports.${name}`].flatMap((one) => file.assignedTo(one));
  if (assigned.length > 0) return oneOf(file, assigned);
  const whole = file.assignedTo("module.exports");
  if (whole.length > 0) return name === "default" ? oneOf(file, whole) : memberOf(oneOf(file, whole), name);
  if (name === "default") return { kind: "module", file };
  const passedOn = file.statements
    .filter((one) => one.type === "ExportAllDeclaration" && nodeIn(one, "exported") === undefined)
    .map((one) => memberOf(moduleAt(file.files, file.key, requiredBy(one) ?? ""), name));
  // Any name seems to be a member of a package, so the project's own files are asked first.
  const found = passedOn.find((one) => one?.kind === "written" || (one?.kind === "package" && one.calls.length > 0));
  return found ?? (passedOn.includes(undefined) ? undefined : UNCLEAR);
}

export function memberOf(origin: Origin | undefined, name: string): Origin | undefined {
  if (origin === undefined || origin.kind === "unclear") return origin;
  if (origin.kind === "package") return { ...origin, path: `${origin.path}.${name}` };
  if (origin.kind === "module") return exportOf(origin.file, name);
  const { file, node } = origin;
  const isClass = isClassOrigin(origin);
  const members = isClass ? nodesIn(nodeIn(node, "body"), "body") : nodesIn(node, "properties");
  const member = members.findLast((one) => one.type === "SpreadElement" || one["computed"] || nameOf(one) === name);
  const values = member?.["computed"] ? [] : nodesIn(member, "value");
  const value = oneOf(file, [...values, ...(isClass ? file.assignedTo(`this.${name}`) : [])]);
  return member?.["kind"] === "get" ? resultOf(value) : value;
}

/** The value that a call returns. A class stands for its instances too. */
export function resultOf(callee: Origin | undefined, call?: Written): Origin | undefined {
  if (callee === undefined || isClassOrigin(callee)) return callee;
  if (callee.kind === "package") {
    const calls = callee.calls.length === 0 && call !== undefined ? [call] : callee.calls;
    return { ...callee, path: `${callee.path}()`, calls };
  }
  if (callee.kind !== "written" || !isFunction(callee.node)) return UNCLEAR;
  const { file, node } = callee;
  if (node["expression"]) return oneOf(file, nodesIn(node, "body"));
  const returns = allIn(node).filter((one) => one.type === "ReturnStatement" && file.above(one, isFunction) === node);
  const results = returns.flatMap((one) => nodesIn(one, "argument"));
  const isCertain = returns.length === 1 && file.above(returns[0] as Node) === nodeIn(node, "body");
  return isCertain ? oneOf(file, results) : sharedPackage(file, results);
}

/** A client returns itself from `on`, so its listeners make no difference. */
export const plainPathOf = ({ name, path }: Packaged): string => name + path.replaceAll(/\.(on|once)\(\)/g, "");

/**
 * A client is often made on first use, kept in a global, or made in each branch of a condition. Any other value with
 * several sources is unclear.
 */
function sharedPackage(file: ProjectFile, nodes: readonly Node[]): Origin {
  const origins = nodes.map((one) => originOf(file, one));
  const [first, ...others] = origins.filter((one) => one?.kind === "package");
  const hasRival = origins.some((one) => one?.kind === "written" && /^(Object|Class|New)/.test(one.node.type));
  if (first === undefined || hasRival || others.some((one) => plainPathOf(one) !== plainPathOf(first))) return UNCLEAR;
  const calls = new Map([first, ...others].flatMap((one) => one.calls).map((call) => [call.node, call]));
  return { ...first, calls: [...calls.values()] };
}

const oneOf = (file: ProjectFile, nodes: readonly Node[]): Origin | undefined =>
  nodes.length === 1 ? originOf(file, nodes[0] as Node) : sharedPackage(file, nodes);

function variableOf(file: ProjectFile, node: Node): Origin | undefined {
  const name = nameOf(node);
  const declaration = file.declarationOf(name, node);
  if (declaration === undefined) return { kind: "written", file, node };
  if (file.isPatched(name)) return UNCLEAR;
  if (/Specifier$|Declaration$/.test(declaration.type)) return originOf(file, declaration);
  if (declaration.type !== "VariableDeclarator") return UNCLEAR;
  const initial = nodesIn(declaration, "init");
  const assigned = file.assignedTo(name);
  if (assigned.length > 0) return sharedPackage(file, [...initial, ...assigned]);
  const id = nodeIn(declaration, "id");
  if (id?.type === "Identifier") return oneOf(file, initial);
  const field = nodesIn(id, "properties").find((one) => nodeIn(one, "value")?.["name"] === name);
  return field === undefined ? UNCLEAR : memberOf(oneOf(file, initial), nameOf(field));
}

function follow(file: ProjectFile, node: Node): Origin | undefined {
  const written: Written = { kind: "written", file, node };
  const inner = (field: string): Origin | undefined => oneOf(file, nodesIn(node, field).slice(0, 1));
  const from = requiredBy(node.type.endsWith("Specifier") ? (file.above(node) ?? node) : node);
  if (from !== undefined) {
    const module = moduleAt(file.files, file.key, from);
    return node.type.endsWith("Specifier") ? takenBy(node, module) : module;
  }
  switch (node.type) {
    case "Identifier":
      return variableOf(file, node);
    case "ExportSpecifier":
      return inner("local");
    case "AwaitExpression":
      return inner("argument");
    case "ParenthesizedExpression":
    case "ChainExpression":
      return inner("expression");
    case "AssignmentExpression":
      return inner("right");
    case "ThisExpression": {
      const owner = file.above(node, (one) => /^(Class[DE]|ObjectExpression)/.test(one.type));
      return owner === undefined ? UNCLEAR : { kind: "written", file, node: owner };
    }
    case "LogicalExpression":
    case "ConditionalExpression": {
      const branches = childrenOf(node).flatMap(([field, one]) => (field === "test" ? [] : one));
      const shared = sharedPackage(file, branches);
      return shared === UNCLEAR ? written : shared;
    }
    case "MemberExpression": {
      const member = node["computed"] ? UNCLEAR : memberOf(inner("object"), nameOf(node));
      return member === UNCLEAR ? written : member;
    }
    case "CallExpression":
    case "NewExpression": {
      if (file.textOf(nodeIn(node, "callee")) === "Object.freeze") return inner("arguments");
      const result = resultOf(inner("callee"), written);
      return result === UNCLEAR ? written : result;
    }
    default:
      return written;
  }
}

export function originOf(file: ProjectFile, node: Node): Origin | undefined {
  if (following.has(node)) return UNCLEAR;
  following.add(node);
  try {
    return follow(file, node);
  } finally {
    following.delete(node);
  }
}

/** The class of an injected dependency, if the module imports its type from a file. */
export function injectedClass(files: ImportedFiles, source: string, name: string): Origin | undefined {
  const type = new RegExp(`\\b${name.replaceAll(/\W/g, ".")}\\??: (\\w+)`).exec(source)?.[1];
  const statement = new RegExp(`import (?:type )?(\\{[^}]*\\b${type}\\b[^}]*\\}|${type}) from ["'](.*?)["']`);
  const [, names, specifier] = statement.exec(source) ?? [];
  if (type === undefined || specifier === undefined) return undefined;
  const origin = memberOf(moduleAt(files, "", specifier), names === type ? "default" : type);
  return isClassOrigin(origin) ? origin : undefined;
}
