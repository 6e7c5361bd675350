/** An external client's card. Its fill shows the time left of the lease, and its buttons cut or slow the connection. */
import { MS, nameOf, SECOND } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { ClientCard } from "../../stage/lock/client-card.tsx";
import type { CardModel } from "../../stage/lock/model.ts";
import { LANE_MESSAGES } from "../../stage/timeline/messages.ts";
import { useInheritedFault } from "./gateway-status.ts";
import { type ExternalClient, languageOf } from "./clients.ts";
import css from "./external.module.css";
import { useExternalStrings } from "./messages.ts";

const SLOW = 800 * MS;

interface Props {
  readonly externalClient: ExternalClient;
  readonly view: Mirror;
}

export function Card({ externalClient, view }: Props) {
  const strings = useExternalStrings();
  const { lang, seconds } = useLanguage();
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
  const inLine = others.filter(({ status }) => status === "waits").length;
  const detail = {
    holds:
      claim?.isStuck === true ? strings.stuck : left === null ? strings.uncounted : strings.atLeast(seconds(left, 1)),
    lost: strings.notLetGo(LANE_MESSAGES[lang].endings[claim?.ending ?? "expired"]),
    dropped: claim?.lock,
    waits: claim?.lock,
  };
  const card: CardModel = {
    text:
      claim === undefined
        ? [strings.requests(asked.at(-1)?.n ?? 0), [asked.at(-1)?.method, asked.at(-1)?.about].join(" ")]
        : [strings.card[claim.status], detail[claim.status] ?? ""],
    isTrue: claim === undefined || claim.status === "waits" ? undefined : claim.status === "holds",
    isDown: claim === undefined && connections === 0,
  };
  const level = card.isTrue ? Math.min(1, left === null ? 1 : left / (ttl * SECOND)) : 0;
  const connection = isInherited
    ? strings.inherited
    : `${nameOf(view, externalClient.member, "short")} · ${strings.open(waiting + streams)}`;
  const position = (
    <>
      <b title={name}>{name}</b>
      <small>{connections === 0 ? strings.left : connection}</small>
    </>
  );
  return (
    <ClientCard
      card={card}
      label={name}
      className={css["card"]}
      level={{ style: { "--level": level } }}
      badge={languageOf(externalClient) ?? <ExternalIcon />}
      position={position}
    >
      {inLine > 0 ? <p>{strings.inLine(inLine)}</p> : null}
      <Faults externalClient={externalClient} view={view} />
    </ClientCard>
  );
}

function Faults({ externalClient: { id, name, isCut, isSlow }, view: { memberIds } }: Props) {
  const strings = useExternalStrings();
  const player = usePlayer();
  const usual = useRunState(({ spec }) => spec.config.network);
  const outward = memberIds.map((to) => ({ from: id, to }));
  const links = [...outward, ...memberIds.map((from) => ({ from, to: id }))];
  const quality = isSlow ? usual : { ...usual, latencyMin: SLOW, latencyMax: SLOW };
  const [cut, slow] = [isCut ? strings.mend : strings.cut, isSlow ? strings.quick : strings.slow];
  return (
    <div className={css["faults"]}>
      <Button
        aria-label={strings.ofLine(cut, name)}
        onClick={() => void player.dispatch({ type: isCut ? "mend" : "cut", links })}
      >
        {cut}
      </Button>
      <Button
        aria-label={strings.ofLine(slow, name)}
        onClick={() => outward.forEach((link) => void player.dispatch({ type: "link", link, quality }))}
      >
        {slow}
      </Button>
    </div>
  );
}

export function ExternalIcon() {
  return (
    <svg className={css["mark"]} viewBox="0 0 16 16" aria-hidden>
      <path d="M1 8h9M6.5 4l4 4-4 4M14 2v12" />
    </svg>
  );
}
