/** Own stories for the embedding tests, made from released runs. */
import { deflateRawSync } from "node:zlib";
import type { Annotation } from "../../../engine/api/annotate.ts";
import { RELEASED_RUNS } from "../../stored/corpus.ts";
import { unpack } from "../../stored/page-facts.mjs";

/** What follows `#s=` in a released link. */
export const releasedLink = (name: string): string => RELEASED_RUNS.find((run) => run.name === name)?.packed ?? "";

const bodyOf = (name: string, story: object) => ({ ...unpack(`#s=${releasedLink(name)}`), story });

export const storyLink = (name: string, story: object): string =>
  `1.${deflateRawSync(JSON.stringify(bodyOf(name, story))).toString("base64url")}`;

export const storyFile = (name: string, story: object): string =>
  JSON.stringify({ lockstep: 1, ...bodyOf(name, story) }, null, 2);

/** For `e8-raft-futures`, in which n1 crashes at 0.81 s. */
export const OUTAGE = {
  title: "Our <b>outage</b> </script>",
  captions: [
    { at: 0.5, heading: "All is well." },
    { at: 0.9, heading: "A follower dies.", text: "<img src=x> stays *text*, and so does {term}.", highlight: "n1" },
    { at: 2, heading: "Nobody noticed." },
  ],
} as const satisfies Annotation;
