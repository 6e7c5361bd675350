/** The “What happened” panel, which narrates the user's run as numbered scenes, with follow-up questions and related stories. */
import { TOPICS } from "virtual:stories/topics";
import { useContext, useState } from "react";
import { clientName, type Command, isFault, lostSitesAt, nameOf, type RunScene } from "../../../../../engine/index.ts";
import { topicAndTitle } from "../../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../../../playback/live/use.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";
import { accountFor, leaderId } from "../../../../shared/view/facts.ts";
import { ShowPanel } from "../../../../shared/ui/show-panel.ts";
import { clickOn, commandFor } from "../../../stage/faults.ts";
import { WhyButton } from "../../../why-button/why-button.tsx";
import { SiteLink } from "../site-link.tsx";
import { useThrottledView } from "../../../../playback/live/use-throttled.ts";
import { SceneList } from "./scene-list.tsx";
import { MESSAGES, type SceneMessages } from "./messages.ts";
import css from "./scenes.module.css";
import { useScenes, useSceneText } from "./use-scenes.ts";

/** The number of scenes in the collapsed list, and how many of those may be after the playhead. */
const LISTED = 7;
const AHEAD = 3;
const RELATED_MAX = 3;

export default function ScenesPanel() {
  const { panel } = useMessages(MESSAGES);
  const { shown, all } = useScenes();
  const [isExpanded, setExpanded] = useState(false);
  // With external clients, their requests replace the suggested actions.
  const showsSuggestions = useView(({ etcd }) => etcd?.programs === undefined);
  const listed = isExpanded ? all : all.slice(0, Math.max(LISTED, shown.length + AHEAD)).slice(-LISTED);
  return (
    <>
      <div className={css["section"]}>
        {all.length > LISTED ? (
          <button
            type="button"
            className={css["more"]}
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? panel.fewer : panel.more}
          </button>
        ) : null}
        {all.length === 0 ? <p>{panel.empty}</p> : null}
        <SceneList label={panel.thisRun} scenes={listed} current={shown.at(-1)?.n}>
          <Questions scenes={shown} />
        </SceneList>
      </div>
      {showsSuggestions ? <NextActions /> : null}
      {showsSuggestions ? <RelatedStories scenes={shown} /> : null}
    </>
  );
}

function RelatedStories({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const lang = useLang();
  const { panel } = MESSAGES[lang];
  const describeScene = useSceneText();
  const ids = new Set(
    scenes
      .slice(-LISTED)
      .reverse()
      .flatMap((scene) => describeScene(scene).related),
  );
  const stories = [...ids].flatMap((id) => TOPICS.find((story) => story.id === id) ?? []).slice(0, RELATED_MAX);
  return stories.length === 0 ? null : (
    <div className={css["section"]}>
      <h2>{panel.related}</h2>
      <div className={css["links"]}>
        {stories.map(({ id, topic, title }) => (
          // Open a new tab, so that the run is kept.
          <SiteLink key={id} to={`story/${id}/`} target="_blank">
            {topicAndTitle(topic, title, lang)}
          </SiteLink>
        ))}
      </div>
    </div>
  );
}

/** How many scenes back a fault still gets a "What if" button. */
const RECENT = 12;
/** After these events, the question is why it was this process and not another. */
const CHOICES = /^(?:became-leader|lock-taken|(?:pre-)?election-started)$/;

/** The "Why?" button for the current scene, and the "What if" button for the last fault. */
function Questions({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const player = usePlayer();
  const { why, whatIf } = useMessages(MESSAGES);
  const actionTimes = useRunState((state) => state.actionTimes);
  const isUndoable = ({ what, at, means }: RunScene): boolean =>
    means === "harm" || (what === "settings-changed" && actionTimes.includes(at));
  const [fault, last] = [scenes.slice(-RECENT).findLast(isUndoable), scenes.at(-1)];
  const name = ({ process, figures }: RunScene): string =>
    process === null ? String(figures["site"] ?? "") : nameOf(readRunState(player.runId).view, process, "title");
  return (
    <div className={css["links"]}>
      {last === undefined || isFault(last) || last.event === 0 ? null : (
        <WhyButton question={{ about: "event", event: last.event, at: last.at }}>
          {CHOICES.test(last.what) ? why.who(name(last)) : why.cause}
        </WhyButton>
      )}
      {fault === undefined ? null : (
        <button type="button" onClick={() => void player.whatIf(fault.at)}>
          {whatIf[fault.what]?.(name(fault)) ?? why.without}
        </button>
      )}
    </div>
  );
}

/** The action is a command, or the id of a panel to open. */
type Suggestion = readonly [label: string, action: Command | string];
type Labels = SceneMessages["next"];

/** Suggests actions to try next, based on the run's state. */
function NextActions() {
  const labels = useMessages(MESSAGES).next;
  const player = usePlayer();
  const show = useContext(ShowPanel);
  const view = useThrottledView();
  const act = async (action: Suggestion[1]): Promise<void> => {
    if (typeof action === "string") show(action);
    else if ((await player.dispatch(action)) === null) player.play();
  };
  const suggestionButton = (suggestion: Suggestion | null) =>
    suggestion && (
      <button type="button" onClick={() => void act(suggestion[1])}>
        {suggestion[0]}
      </button>
    );
  return (
    <div className={css["section"]}>
      <h2>{labels.heading}</h2>
      <div className={css["links"]}>
        {suggestionButton(request(view, labels))}
        {suggestionButton(repair(view, labels) ?? fault(view, labels))}
      </div>
    </div>
  );
}

function request({ lab, etcd }: Mirror, labels: Labels): Suggestion {
  if (lab !== null) return [labels.otherLock, "setup"];
  return etcd === null ? [labels.write, "write"] : [labels.put, "console"];
}

function repair(view: Mirror, labels: Labels): Suggestion | null {
  const { members, clients, cuts } = view;
  const [lost] = lostSitesAt(accountFor(view), view.at);
  if (lost !== undefined)
    return [labels.bringBack(lost.name), { type: "restore-site", site: view.topology.sites.indexOf(lost) }];
  const stopped = [...clients.values(), ...members.values()].find(({ liveness }) => liveness !== "running");
  if (stopped === undefined) return cuts.size === 0 ? null : [labels.heal, { type: "heal" }];
  const name = nameOf(view, stopped.id, "title");
  return [labels.bringBack(name), clickOn(stopped).command];
}

function fault(view: Mirror, labels: Labels): Suggestion | null {
  const holder = view.lab?.clients.find(({ believes }) => believes);
  const pause = commandFor(holder, "pause");
  if (holder && pause) return [labels.pauseHolder(clientName(holder.id)), pause];
  const leader = leaderId(view);
  const others = view.memberIds.filter((id) => id !== leader);
  if (leader === null || others.length === 0) return null;
  return [labels.isolateLeader, { type: "partition", groups: [[leader], others] }];
}
