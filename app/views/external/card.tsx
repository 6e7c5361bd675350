/** One real program. Its lease stands in it as a level; the faults sit on its line. */
import type { CSSProperties } from "react";
import { MS, SECOND } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { useWorld } from "../../playback/store/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useInheritedFault } from "./gateway-status.ts";
import { type ExternalClient, languageOf } from "./clients.ts";
import { OutsideMark } from "./mark.tsx";
import css from "./outside.module.css";
import { useWords } from "./words.ts";

const SLOW = 800 * MS;

interface Props {
  readonly externalClient: ExternalClient;
  readonly view: Mirror;
}

export function Card({ externalClient, view, style }: Props & { readonly style: CSSProperties }) {
  const words = useWords();
  const { seconds } = useLanguage();
  const {
    name,
    connections,
    waiting,
    streams,
    asked,
    claims: [claim, ...others],
  } = externalClient;
  const isInherited = useInheritedFault(externalClient.id);
  const { expiresAt = null, ttl = 1 } = view.etcd?.leases.get(claim?.lease ?? "") ?? {};
  const left = expiresAt === null ? null : Math.max(0, expiresAt - view.at);
  const inLine = others.filter(({ standing }) => standing === "waits").length;
  const detail = {
    holds: claim?.isStuck === true ? words.stuck : left === null ? words.uncounted : words.atLeast(seconds(left, 1)),
    lost: words.notLetGo(words.endings[claim?.ending ?? "expired"]),
    dropped: claim?.lock,
    waits: claim?.lock,
  };
  return (
    <div role="group" aria-label={name} className={css["guest"]} style={style}>
      <div
        className={css["card"]}
        data-standing={claim?.standing ?? (connections === 0 ? "left" : "there")}
        style={{ "--level": Math.min(1, left === null ? 1 : left / (ttl * SECOND)) }}
      >
        <span className={css["badge"]}>{languageOf(externalClient) ?? <OutsideMark />}</span>
        <b title={name}>{name}</b>
        <small>{connections === 0 ? words.left : isInherited ? words.inherited : words.open(waiting + streams)}</small>
        <strong>{claim === undefined ? words.requests(asked.at(-1)?.n ?? 0) : words.card[claim.standing]}</strong>
        <span className={css["detail"]}>
          {claim === undefined ? [asked.at(-1)?.method, asked.at(-1)?.about].join(" ") : detail[claim.standing]}
        </span>
        {inLine > 0 ? <span className={css["detail"]}>{words.inLine(inLine)}</span> : null}
      </div>
      <Faults externalClient={externalClient} view={view} />
    </div>
  );
}

function Faults({ externalClient: { id, name, isCut, isSlow }, view: { memberIds } }: Props) {
  const words = useWords();
  const player = usePlayer();
  const usual = useWorld(({ spec }) => spec.config.network);
  const outward = memberIds.map((to) => ({ from: id, to }));
  const links = [...outward, ...memberIds.map((from) => ({ from, to: id }))];
  const quality = isSlow ? usual : { ...usual, latencyMin: SLOW, latencyMax: SLOW };
  const [cut, slow] = [isCut ? words.mend : words.cut, isSlow ? words.quick : words.slow];
  return (
    <div className={css["faults"]}>
      <Button
        aria-label={words.ofLine(cut, name)}
        onClick={() => void player.dispatch({ type: isCut ? "mend" : "cut", links })}
      >
        {cut}
      </Button>
      <Button
        aria-label={words.ofLine(slow, name)}
        onClick={() => outward.forEach((link) => void player.dispatch({ type: "link", link, quality }))}
      >
        {slow}
      </Button>
    </div>
  );
}
