import type { Lang } from "../../i18n/lang.ts";
import { BAND_LOOKS, type BandKind } from "../../shared/draw/band-kinds.ts";
import { type Figure, headingIn, timeIn } from "./figure.ts";
import { FIGURE_MESSAGES } from "./messages.ts";
import type { Row } from "./rows.ts";

/** A row with more bands than this leaves out the routine ones first, and says how many. */
const BANDS_MAX = 10;
const ROUTINE: ReadonlySet<BandKind> = new Set(["waiting", "candidate", "undecided", "accepted", "working"]);

function rowText(figure: Figure, row: Row, lang: Lang): string | [] {
  const words = FIGURE_MESSAGES[lang];
  if (row.is === "heading") return `${row.name}:`;
  if (row.is === "writes") return `- ${[row.nameFor(row.times.length), row.remark].filter(Boolean).join(words.comma)}`;
  const time = (at: number): string => timeIn(figure, Math.min(figure.to, Math.max(figure.from, at)), lang);
  const bands = row.bands
    .filter(({ label }) => label !== "")
    .sort((a, b) => Number(ROUTINE.has(a.kind)) - Number(ROUTINE.has(b.kind)) || a.from - b.from);
  const told = bands
    .slice(0, BANDS_MAX)
    .sort((a, b) => a.from - b.from)
    .map(({ kind, label, from, to }) =>
      kind === "down" || BAND_LOOKS[kind].sign === undefined
        ? words.rowSpan(label, time(from), time(to))
        : `${label} (${time(from)})`,
    );
  const more = bands.length > BANDS_MAX ? [words.rowMore(bands.length - BANDS_MAX)] : [];
  return `${row.is === "part" ? "  " : ""}- ${row.name}: ${[...told, ...more].join("; ") || words.legend.up}`;
}

/** All that the figure says, as plain lines. */
export function textAlternative(figure: Figure, lang: Lang): string {
  const { title, main, compared, captions, footer } = figure;
  const told = captions.map((caption) =>
    [`${caption.n}. ${headingIn(figure, caption, lang)}`, caption.text].filter(Boolean).join(" — "),
  );
  const rows = main.groups.flatMap(({ site, rows: all }) => [
    ...(site === undefined ? [] : [`${site}:`]),
    ...all.flatMap((row) => rowText(figure, row, lang)),
  ]);
  const parts = [[title, main.summary], told, rows, compared ? [compared.name, compared.summary] : [], [footer]];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}
