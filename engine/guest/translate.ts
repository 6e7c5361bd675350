/** Strips the types from a source, and parses the result. No line moves. */
import { parse } from "acorn";
import { type Transform, transform } from "sucrase";
import type { Node } from "./tree.ts";

export interface Translation {
  readonly code: string;
  readonly tree: Node;
}

/** Valid TypeScript that neither Sucrase nor QuickJS translates, by the line that fails to parse. */
const UNTRANSLATED: readonly (readonly [RegExp, string])[] = [
  [/\busing\s+[\w$]+\s*[=:]/, "A using declaration is not supported here. Release the lock in a finally block."],
  [/(^|[\s({])@[\w$]/, "A decorator is not supported here. Remove it, or call it as a function."],
];

export class CompileError extends Error {
  readonly line: number;
  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

export function translate(source: string, keepUnusedImports: boolean, ...more: Transform[]): Translation {
  try {
    const { code } = transform(source, {
      transforms: ["typescript", ...more],
      disableESTransforms: true,
      keepUnusedImports,
    });
    const tree = parse(code, { ecmaVersion: 2023, sourceType: "module", locations: true, preserveParens: true });
    return { code, tree: tree as unknown as Node };
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    const text = source.split("\n")[(loc?.line ?? 0) - 1] ?? "";
    const reason = UNTRANSLATED.find(([pattern]) => pattern.test(text))?.[1];
    throw new CompileError(reason ?? `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, "")}`, loc?.line ?? 0);
  }
}
