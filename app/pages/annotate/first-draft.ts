/** The editor's first draft of a run with a fault. */
import type { Caption } from "../../../engine/api/annotate.ts";
import { mainEpisode, type Subject, subjectOf, wholeEpisode, withLabels } from "../../../engine/api/postmortem.ts";
import type { PartLabels, Plot, Replay } from "../../../engine/api/replay.ts";
import { inMicros } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { type FirstDraft, firstDraftOf } from "../../views/figure/first-draft.ts";
import type { Draft } from "./draft.ts";

export function subjectIn({ spec, recorded, startsAt, endsAt }: Plot, replay: Replay): Subject {
  const span = { from: recorded?.from ?? 0, to: inMicros(endsAt) };
  return subjectOf({ spec, commands: recorded?.commands ?? [] }, replay, startsAt, span);
}

/** Its last caption shows the figure. Null if the story has no fault. */
export function incidentDraftIn(subject: Subject, labels: PartLabels | undefined, lang: Lang): FirstDraft | null {
  const named = withLabels(subject, labels);
  const episode = mainEpisode(named);
  const draft = episode && firstDraftOf(episode, named, lang);
  return (
    draft && {
      ...draft,
      captions: draft.captions.map((one, i, { length }) => (i === length - 1 ? { ...one, show: "figure" } : one)),
    }
  );
}

/** Puts new labels into the title and the captions that still have the first draft's words. */
export function withRelabelled(draft: Draft, labels: PartLabels, subject: Subject, lang: Lang): Draft {
  const [before, after] = [draft.labels, labels].map((names) => {
    const named = withLabels(subject, names);
    const episode = wholeEpisode(named);
    return episode && firstDraftOf(episode, named, lang);
  });
  if (!before || !after) return { ...draft, labels };
  const reworded = (caption: Caption, field: "heading" | "text"): string | undefined =>
    after.captions[before.captions.findIndex((one) => one.at === caption.at && one[field] === caption[field])]?.[
      field
    ] ?? caption[field];
  return {
    ...draft,
    labels,
    ...(draft.title === before.title && { title: after.title }),
    captions: draft.captions.map((caption) => ({
      ...caption,
      heading: reworded(caption, "heading") ?? "",
      text: reworded(caption, "text"),
    })),
  };
}
