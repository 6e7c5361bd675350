/** The glossary's tables, which have each definition in English and, in the next column, in Chinese. */
import type { Token, Tokens } from "marked";

const CHINESE_HEADER = "释义";
const CHINESE_COLUMN = 2;

export const isGlossaryTable = (token: Token): token is Tokens.Table =>
  token.type === "table" && (token as Tokens.Table).header[CHINESE_COLUMN]?.text === CHINESE_HEADER;

/** Joins the two definitions in one cell, of which the page shows the one in the reader's language. */
export function joinDefinitions(table: Tokens.Table): void {
  for (const row of [table.header, ...table.rows]) {
    const [chinese] = row.splice(CHINESE_COLUMN, 1);
    const english = row[CHINESE_COLUMN - 1];
    if (english !== undefined && chinese !== undefined)
      english.tokens = [inLanguage("en", english), inLanguage("zh-CN", chinese)];
  }
}

const inLanguage = (lang: string, { tokens }: Tokens.TableCell): Token => ({ type: "language", raw: "", lang, tokens });
