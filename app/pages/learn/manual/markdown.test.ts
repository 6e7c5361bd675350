import { expect, it } from "vitest";
import { renderMarkdown } from "./markdown.ts";
import { manualPageOf } from "./outline.ts";

const html = (markdown: string) => renderMarkdown(markdown, "docs/guides/locks.md");

it.each([
  ["[x](../reference/b.md#c-d)", '<a href="../../../docs/reference/b/#c-d">x</a>'],
  ["[x](../../ARCHITECTURE.md)", '<a href="../../../docs/internals/architecture/">x</a>'],
  ["[x](../../engine/index.ts)", "<p>x</p>"],
  ["Open `?story=figure-8`.", '<a href="../../../?story=figure-8"><code>'],
  ["Open `?story=ID`.", "Open <code>"],
  [
    "[x](http://127.0.0.1:4173/?story=lease&at=3)",
    '<lockstep-story story="lease" at="3"><a href="../../../?story=lease',
  ],
  ["See [x](http://127.0.0.1:4173/?story=lease).", "<p>See <a"],
  ["See <http://127.0.0.1:4173/>.", '<a href="../../../">/</a>'],
  ["<script>alert(1)</script>", "&#60;script"],
  ["## The `etcd` command", '<h2 id="the-etcd-command">'],
])("%s", (markdown, expected) => {
  expect(html(markdown)).toContain(expected);
});

it("a section's text includes its lists, tables and subsections", () => {
  const { sections } = manualPageOf(
    "docs/README.md",
    "# T\n\n## S\n\nOne. Two.\n\n- item\n\n### U\n\n| h |\n| - |\n| `cell` |",
  );
  expect(sections[1]).toMatchObject({ anchor: "s", lead: "One.", text: expect.stringMatching(/item.*U.*cell/s) });
});
