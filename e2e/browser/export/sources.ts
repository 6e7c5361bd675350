/** Story files and links for the export tests, made from released runs. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Annotation } from "../../../engine/api/annotate.ts";
import { linkNamed } from "../../stored/corpus.ts";
import { unpack } from "../../stored/page-facts.mjs";

/** Text that would end a script, open a comment, or be expanded by `String.replace` or a template. */
export const HOSTILE = "</script></title><!-- $& $` {{body}} <b>é";

/** For the released run `e8-raft-futures`, in which n1 crashes at 0.81 s. */
export const OUTAGE = {
  title: `Outage ${HOSTILE}`,
  captions: [
    { at: 0.5, heading: "All is well.", note: "Ask the room." },
    { at: 0.9, heading: "A follower dies.", text: HOSTILE, highlight: "n1" },
    { at: 2, heading: "Nobody noticed." },
  ],
} as const satisfies Annotation;

const bodyOf = (story: object, run: string) => ({ ...unpack(linkNamed(run).address), story });

export const storyLink = (story: object, run = "e8-raft-futures"): string =>
  `https://example.org/#s=1.${deflateRawSync(JSON.stringify(bodyOf(story, run))).toString("base64url")}`;

/** @returns the name */
export function writeStory(folder: string, name: string, story: object, run = "e8-raft-futures"): string {
  writeFileSync(join(folder, name), JSON.stringify({ lockstep: 1, ...bodyOf(story, run) }, null, 2));
  return name;
}
