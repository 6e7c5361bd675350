/** Parses the arguments of `lockstep export` and `npm run picture`. */
import { statSync } from "node:fs";
import { extname } from "node:path";
import { oneOf, readArguments } from "../../../engine/node/arguments.ts";
import { keepSecrets } from "./source.ts";

export const helpOf = (command: string): string => `Usage: ${command} SOURCE FILE [options]
       ${command} [SOURCE…] DIR/ [options]

SOURCE is an id, a URL (in quotes) or a file, which names one of these:
  a story          figure-8, a link from Share, a run file or a story file
  a slider         control-pause
  a challenge      lose-a-write, its link or its file (only in a kit)
  a live sandbox   "?sandbox=locks&stack", or a link from Share (only in a kit)

The last argument selects the output:
  FILE.html        one file that plays offline, in an iframe and as a talk
  FILE.svg, .png   a still image
  FILE.gif         an animation; in a clone, npm run picture also writes FILE.webm and FILE.mp4
  DIR/             a kit: the files that a site needs for several embeds.
                   Without a SOURCE, the kit plays any link or story file.

For any output:
  --no-mask        keep passwords, and the values of real clients (default: --mask)

For a file:
  --lang L         en or zh-CN (default: en)

For images and animations:
  --figure         instead of one moment, the whole incident as a figure (only SVG and PNG)
  --at MOMENT      the moment of a still image (default: a story's poster, a run's end)
  --from MOMENT    the start of an animation (default: start)
  --to MOMENT      its end (default: verdict)
  --seconds N      its duration, 0.2 to 120 (default: the story's own pace, or 10 for a run)
  --width N        in pixels, 200 to 4000 (default: 800 for SVG and GIF, 1280 for WebM, 1600 for PNG)
  --theme T        light or dark (default: light)
  --font FILE      a font for characters that the bundled font lacks; repeatable

For a kit:
  --url PATH       where your site serves DIR, for the printed snippet (default: guessed from DIR)
  --all            also play any other link or story file
  --force          overwrite files that this command did not write, or that were edited

A MOMENT is a time in seconds, start, poster, scene:N (or step:N) or verdict.

Examples:
  ${command} outage.lockstep.json outage.html
  ${command} crash-the-leader vote.gif --from scene:3 --to scene:4
  ${command} outage.lockstep.json postmortem.png --figure
  ${command} figure-8 outage.lockstep.json docs/lockstep/`;

const TEXT = { type: "string" } as const;
const OPTIONS = {
  figure: { type: "boolean" },
  at: TEXT,
  from: TEXT,
  to: TEXT,
  seconds: TEXT,
  width: TEXT,
  lang: TEXT,
  theme: TEXT,
  font: { type: "string", multiple: true },
  url: TEXT,
  all: { type: "boolean" },
  force: { type: "boolean" },
  mask: { type: "boolean", negatable: true },
  help: { type: "boolean", short: "h" },
} as const;
/** Other tools name their output with one of these flags. */
const OUTPUT_FLAGS = [
  "o",
  "O",
  "out",
  "output",
  "outfile",
  "out-file",
  "output-file",
  "outdir",
  "out-dir",
  "output-dir",
];

const STILL = ["lang", "figure", "at", "width", "theme"];
const ANIMATION = ["lang", "from", "to", "seconds", "width", "theme"];
const ALLOWED = {
  ".html": ["lang"],
  ".svg": STILL,
  ".png": [...STILL, "font"],
  ".gif": [...ANIMATION, "font"],
  ".webm": ANIMATION,
  ".mp4": ANIMATION.filter((name) => name !== "width"),
  kit: ["url", "all", "force"],
};
const WIDTHS = { ".svg": 800, ".png": 1_600, ".gif": 800, ".webm": 1_280, ".mp4": 1_920 };

export type Request = NonNullable<ReturnType<typeof parseRequest>>;
export type KitRequest = Extract<Request, { kind: "kit" }>;
export type ImageRequest = Exclude<Request, { kind: "kit" | ".html" }>;

/** Throws an error that names the wrong argument. @returns null if the user asks for help */
export function parseRequest(args: string[], command: string) {
  const instead = `the output is the last argument, as in: ${command} figure-8 story.png`;
  const advice = Object.fromEntries(OUTPUT_FLAGS.map((name) => [name, instead]));
  const { flags: values, operands } = readArguments(args, OPTIONS, advice);
  if (values.help === true) return null;
  const out = operands.at(-1);
  const sources = operands.slice(0, -1);
  if (out === undefined) throw new Error(helpOf(command));
  if (sources.length === 0 && !/[/\\]$/.test(out))
    throw new Error(`Give a SOURCE and an output, such as: ${command} figure-8 story.html. See ${command} --help.`);
  const kind = kindOf(out);
  const stray = Object.keys(values).find((name) => name !== "mask" && !ALLOWED[kind].includes(name));
  if (stray !== undefined)
    throw new Error(
      `--${stray} does not apply to ${kind === "kit" ? "a kit" : kind}, which takes --${ALLOWED[kind].join(", --")}.`,
    );
  const secrets = values.mask === false ? { prepare: keepSecrets } : {};
  if (kind === "kit") {
    const { url, force = false, all = sources.length === 0 } = values;
    return { kind, sources, ...secrets, out, url, all, force };
  }
  const [source = ""] = sources;
  if (sources.length > 1)
    throw new Error(`${out} takes one SOURCE, but ${sources.length} were given. For several, name a folder: DIR/.`);
  const lang = oneOf("--lang", values.lang?.replace(/^zh$/, "zh-CN") ?? "en", ["en", "zh-CN"]);
  if (kind === ".html") return { kind, source, ...secrets, out, lang };
  if (values.figure && values.at !== undefined)
    throw new Error("--at does not apply to --figure, which shows the whole incident.");
  return {
    kind,
    source,
    ...secrets,
    out,
    lang,
    still: kind === ".svg" || kind === ".png",
    ...(values.figure && { isFigure: true }),
    from: values.from,
    to: values.at ?? values.to,
    seconds: within("--seconds", values.seconds, 0.2, 120),
    width: Math.round(within("--width", values.width, 200, 4_000) ?? WIDTHS[kind]),
    theme: oneOf("--theme", values.theme ?? "light", ["light", "dark"]),
    fonts: values.font ?? [],
  };
}

function kindOf(out: string): keyof typeof ALLOWED {
  if (/[/\\]$/.test(out)) return "kit";
  const extensions = [".html", ".svg", ".png", ".gif", ".webm", ".mp4"] as const;
  const extension = extensions.find((one) => one === extname(out).toLowerCase());
  if (extension !== undefined) return extension;
  if (out.length < 200 && statSync(out, { throwIfNoEntry: false })?.isDirectory()) return "kit";
  throw new Error(`The output "${out.slice(0, 80)}" must end in .html, .svg, .png or .gif, or in / for a kit.`);
}

function within(name: string, given: string | undefined, least: number, most: number): number | undefined {
  if (given === undefined) return undefined;
  if (Number(given) >= least && Number(given) <= most) return Number(given);
  throw new Error(`${name} is "${given}", and must be a number from ${least} to ${most}.`);
}
