/** Decides which views a caption can show, and what becomes of its highlight when its view changes. */
import {
  type Annotation,
  type Caption,
  type CaptionView,
  highlightsOf,
  pictureViews,
} from "../../../engine/api/annotate.ts";
import { faultsOf, type Subject } from "../../../engine/api/postmortem.ts";
import type { Replay } from "../../../engine/api/replay.ts";
import { canFold } from "../../views/picture/layouts/folded/rules.ts";

type OfferedView = Exclude<CaptionView, "servers">;

/** The run's default view comes first. */
export function viewsOf(replay: Replay, subject: Subject): OfferedView[] {
  return [
    ...(replay.programs.length > 0 ? (["lock"] as const) : []),
    // The picture of a larger run stays unfolded, so that view would change nothing.
    ...pictureViews(subject.spec).filter(
      (view) => view !== "clients" || canFold({ clients: replay.programs.length, members: replay.servers.length }),
    ),
    ...(faultsOf(subject).length > 0 ? (["figure"] as const) : []),
  ];
}

export function shownView(caption: Caption, story: Annotation, views: readonly OfferedView[]): OfferedView {
  const wanted = caption.show ?? story.show;
  // The editor no longer offers "servers", and a stored caption with it opens in the picture.
  return views.find((view) => view === (wanted === "servers" ? "stack" : wanted)) ?? views[0] ?? "lock";
}

/** The part that the caption points at may not be in the other view. */
export function changeOfView(replay: Replay, { highlight }: Caption, show: CaptionView): Partial<Caption> {
  return { show, highlight: highlightsOf(replay, show).find((name) => name === highlight) };
}
