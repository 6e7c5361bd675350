/** A story's stage with opened members: all of them where there is room, and otherwise the one where the action is. */
import { Fragment } from "react";
import { clusterAt, type ServerSnapshot } from "../../../../../engine/api/replay.ts";
import { useReplayFrame, useReplayState } from "../../../../playback/replay/use.ts";
import { memberModel } from "../../../stage/cluster/model.ts";
import { Transcript } from "../../../stage/console/transcript.tsx";
import { MemberInside } from "../../../stage/member/member-inside.tsx";
import { INSIDE_MESSAGES } from "../../../stage/member/messages.ts";
import { insideModel } from "../../../stage/member/model.ts";
import { useRoom } from "../../../picture/paint/use-room.ts";
import { useStoryStrings } from "../../../stage/words/messages.ts";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import { Server, ServerRow } from "../server-row.tsx";
import { busiestAt, replayFacts, rowOf } from "./model.ts";
import css from "./story-members.module.css";
import { transcriptModel } from "./transcript.ts";
import { clientTraffic, type Wire, wiresOf } from "./wires.ts";

/** The room that each member of a row needs, in rem. */
const MEMBER_WIDTH = 13.25;
/** From this width on, the row of servers stands beside a member that is opened alone, because such a frame is not tall. */
const BESIDE_WIDTH = 33;

export function StoryMembers() {
  const { lang } = useStoryStrings();
  const moment = useReplayFrame();
  const { replay, at } = moment;
  const sceneStart = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.from ?? 0);
  const [measure, { width }] = useRoom();
  const row = rowOf(replay, at);
  const isNarrow = width > 0 && width < MEMBER_WIDTH * row.length;
  const rowPlace = width < BESIDE_WIDTH ? "above" : "beside";
  const busiest = isNarrow ? busiestAt(replay, at) : undefined;
  const wires = wiresOf(row, moment, lang);
  return (
    <div ref={measure} className={css["members"]} data-narrow={isNarrow ? rowPlace : undefined}>
      <div className={css["console"]}>
        <Transcript model={transcriptModel(replay, at, sceneStart)} label={CLUSTER_MESSAGES[lang].console} />
      </div>
      {busiest === undefined ? (
        <div className={css["row"]}>
          {row.map((server, i) => (
            <Fragment key={server.id}>
              <OpenMember server={server} isAlone={false} />
              {wires[i] && <WireBetween wire={wires[i]} />}
            </Fragment>
          ))}
        </div>
      ) : (
        <>
          <div className={css["servers"]}>
            <ServerRow />
          </div>
          <div className={css["row"]}>
            <OpenMember server={busiest} isAlone />
          </div>
        </>
      )}
      <small className={css["footnote"]}>{INSIDE_MESSAGES[lang].footnote}</small>
    </div>
  );
}

/** A member that is opened alone has its button in the row of servers. */
function OpenMember({ server, isAlone }: { readonly server: ServerSnapshot; readonly isAlone: boolean }) {
  const strings = useStoryStrings();
  const moment = useReplayFrame();
  const { replay, at } = moment;
  return (
    <MemberInside model={insideModel(replayFacts(server, replay, at), strings.lang)} isFlat={isAlone}>
      {isAlone ? <b>{server.id}</b> : <Server server={server} />}
      <b>{memberModel(server, clusterAt(replay, at), strings).role}</b>
      <span className={css["traffic"]} aria-hidden>
        {clientTraffic(server, moment, strings.lang)}
      </span>
    </MemberInside>
  );
}

function WireBetween({ wire: { state, packets } }: { readonly wire: Wire }) {
  return (
    <div className={css["wire"]} data-state={state} aria-hidden>
      {packets.map(({ isRightward, place, label }) => (
        <span key={String(isRightward)} data-leftward={isRightward ? undefined : ""}>
          {label}
          <i style={{ left: `${100 * place}%` }} />
        </span>
      ))}
    </div>
  );
}
