/** The cluster as a row of circles, for the header of the etcd and lock sandboxes. It expands into the Raft view. */
import { type KeyboardEvent, type MouseEvent, Suspense, use, useId, useMemo, useState } from "react";
import { isDown, type ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState, useView } from "../../playback/live/use.ts";
import { crashLeader } from "../../playback/playback.ts";
import {
  confPlaceOf,
  leaderKind,
  leaderOrPrimary,
  livenessOf,
  memberIds,
  roleOf,
} from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { headlineSelector } from "../cluster/headline.ts";
import { describeStatus, headlineDetails, memberName, requestText } from "../cluster/labels.ts";
import StageSummary from "../cluster/stage-summary.tsx";
import { FRAME_MESSAGES } from "./messages.ts";
import css from "./sandbox.module.css";

const ProcessMenu = lazyPanel(() => import("../cluster/process-menu.tsx"));

interface OpenMenu {
  readonly id: ProcessId;
  readonly x: number;
  readonly y: number;
  readonly byKey: boolean;
}

export function MiniCluster() {
  const language = useLanguage();
  const messages = useMessages(FRAME_MESSAGES);
  const player = usePlayer();
  const show = use(ShowPanel);
  const hints = useId();
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const head = useView(useMemo(() => headlineSelector(), []));
  const news = useRunState(({ view, playing, speed }) =>
    head.status.is === "leads"
      ? requestText(language, view, !playing || speed === "auto" || Number(speed) < 0.1)
      : null,
  );
  const kind = useView(leaderKind);
  const hasLeader = useView(leaderOrPrimary) !== null;
  return (
    <>
      <h2 className={css["status"]} data-status={head.status.is}>
        {news ?? describeStatus(language, head.status)}
      </h2>
      <p className="sr-only">{headlineDetails(language, head)}</p>
      <div className={css["members"]}>
        {useView(memberIds).map((id) => (
          <MiniMember key={id} id={id} hints={hints} onMenu={setMenu} />
        ))}
      </div>
      <Button look="quiet" square aria-label={messages.expand} onClick={() => show("log")}>
        <Icon name="expand" />
      </Button>
      {kind === "none" ? null : (
        <span className={css["wide"]}>
          <Button disabled={!hasLeader} aria-keyshortcuts="L" onClick={() => crashLeader(player)}>
            {language.text(`stage.crash-${kind}`)}
          </Button>
        </span>
      )}
      <p id={`${hints}-crash`} hidden>
        {language.text("member.hint.crash")}
      </p>
      <StageSummary restartHint={`${hints}-restart`} />
      <Suspense>
        {menu && <ProcessMenu key={menu.id} {...menu} onClose={() => setMenu(null)} onWrite={null} />}
      </Suspense>
    </>
  );
}

interface MemberProps {
  readonly id: ProcessId;
  /** The prefix of the ids of the descriptions for screen readers. */
  readonly hints: string;
  readonly onMenu: (menu: OpenMenu) => void;
}

function MiniMember({ id, hints, onMenu }: MemberProps) {
  const language = useLanguage();
  const player = usePlayer();
  const role = useView(roleOf(id));
  const liveness = useView(livenessOf(id));
  const place = useView(confPlaceOf(id));
  const term = useView((view) => view.members.get(id)?.term ?? 0);
  const server = useView((view) => view.lab?.servers.find((one) => one.id === id)?.role ?? null);
  const name = memberName(language, { id, role, term, liveness, place, server });
  const action = isDown(liveness) ? "restart" : "crash";
  const openMenu = (event: MouseEvent | KeyboardEvent): void => {
    const { x, bottom } = event.currentTarget.getBoundingClientRect();
    event.preventDefault();
    onMenu({ id, x, y: bottom, byKey: "key" in event });
  };
  return (
    <button
      type="button"
      className={css["member"]}
      data-member={id}
      data-role={server ?? role}
      data-liveness={liveness}
      title={name}
      aria-label={name}
      aria-describedby={`${hints}-${action}`}
      aria-haspopup="menu"
      onClick={() => void player.dispatch({ type: action, process: id })}
      onContextMenu={openMenu}
      onKeyDown={(event) => event.key.toLowerCase() === "m" && !event.metaKey && !event.ctrlKey && openMenu(event)}
    >
      {id}
    </button>
  );
}
