/** The editor's look, from the page's tokens. It is in a shadow root, which the page's style sheets do not reach. */
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const HIGHLIGHTS = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--accent)", fontWeight: "700" },
  { tag: [tags.string, tags.regexp], color: "var(--keeping-ink)" },
  { tag: tags.comment, color: "var(--ink-2)" },
  { tag: tags.number, color: "var(--leading-ink)" },
  {
    tag: [tags.function(tags.variableName), tags.function(tags.propertyName)],
    color: "color-mix(in oklab, var(--asking) 85%, var(--ink))",
  },
]);

const RULES = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", fontSize: "var(--code-size)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "var(--line-height)", scrollbarWidth: "thin" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { border: "0", color: "var(--ink-2)", background: "var(--raised)", cursor: "pointer" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "2.1em", padding: "0 0.3em" },
  ".breakpoint": {
    borderRadius: "0 1em 1em 0",
    color: "var(--raised)",
    background: "var(--accent)",
    forcedColorAdjust: "none",
  },
  ".letters": { width: "3.5em" },
  ".letters .cm-gutterElement": { display: "flex", alignItems: "flex-start", paddingTop: "0.15em", overflow: "hidden" },
  ".letter": {
    flex: "0 1 1.15em",
    minWidth: "0",
    border: "1px solid var(--ink-2)",
    borderRadius: "5px",
    color: "var(--ink)",
    font: "700 0.93em / 1.15 var(--font)",
    textAlign: "center",
  },
  ".letter.holder": { borderColor: "var(--keeping)", background: "var(--keeping-wash)" },
  ".letter.stale": { border: "1px dashed var(--danger)", color: "var(--danger-ink)" },
  ".letter.cross": { borderColor: "transparent", color: "var(--danger)" },
  ".current": { background: "color-mix(in oklab, var(--mark) 13%, transparent)" },
  ".broken, .note": { background: "color-mix(in oklab, var(--danger) 8%, transparent)" },
  ".underlined": { textDecoration: "underline wavy var(--danger)", textUnderlineOffset: "0.25em" },
  ".note": {
    padding: "0.2em 0.5em 0.4em",
    font: "var(--size-3) / 1.35 var(--font)",
    whiteSpace: "normal",
    overflowWrap: "anywhere",
  },
  ".note b": { color: "var(--danger-ink)" },
  ".note button": {
    minHeight: "24px",
    padding: "0 0.3em",
    border: "0",
    color: "var(--accent)",
    background: "none",
    font: "inherit",
    textDecoration: "underline",
    cursor: "pointer",
  },
  "&.cm-focused .cm-matchingBracket": { background: "var(--accent-wash)" },
  ".cm-tooltip": {
    border: "1px solid var(--line-strong)",
    borderRadius: "var(--radius-2)",
    background: "var(--raised)",
    overflow: "hidden",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { color: "var(--raised)", background: "var(--accent)" },
  ".cm-completionDetail": { marginLeft: "0", fontStyle: "normal" },
});

export const THEME: Extension = [RULES, syntaxHighlighting(HIGHLIGHTS)];
