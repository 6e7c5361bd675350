/** Parses type names and interval literals. */
import { isEngine8 } from "../engine8.ts";
import { unsupported } from "../errors.ts";
import type { TypeName } from "./ast.ts";
import type { SqlTokens } from "./tokens.ts";

const INTERVAL_FIELDS = ["year", "month", "day", "hour", "minute", "second"] as const;

export function typeName(tokens: SqlTokens): TypeName {
  if (isEngine8()) {
    const type = tokens.accept("timestamp with time zone") ? "timestamptz" : tokens.name();
    return tokens.isAt("(") ? unsupported(`the type ${type} with a length`) : { type };
  }
  const name = tokens.accept("character varying") ? "varchar" : tokens.name();
  const modifier = (): number =>
    Number(/^\d+$/.test(tokens.next?.typed ?? "") ? tokens.acceptKind("number") : tokens.failUnparsed());
  const modifiers = tokens.isAt("(") ? { modifiers: tokens.inBrackets(() => tokens.list(modifier)) } : {};
  const zone = name === "timestamp" ? tokens.acceptOneOf("with time zone", "without time zone") : undefined;
  return { type: zone === "with time zone" ? "timestamptz" : name, ...modifiers };
}

/** Returns the text of `interval '5 min'`, or that of `interval '5' minute` with its field as the unit. */
export function intervalLiteral(tokens: SqlTokens): string {
  tokens.expect("interval");
  const text = tokens.acceptKind("string") ?? tokens.failUnparsed();
  const field = tokens.acceptOneOf(...INTERVAL_FIELDS);
  if (field === undefined) return text;
  // A field qualifier truncates the value and can change how other text is read, so only plain numbers are supported.
  const isWhole = (field === "second" ? /^\s*[-+]?\d+(\.\d+)?\s*$/ : /^\s*[-+]?\d+\s*$/).test(text);
  return isWhole ? `${text} ${field}` : unsupported(`interval '${text}' ${field}`);
}
