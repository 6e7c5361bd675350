/** A scene that shows the whole stack: the ring beside three layers where there is room, and otherwise the compact layout. */
import type { ReactNode } from "react";
import { clientName } from "../../../../../engine/index.ts";
import { serversAt } from "../../../../../engine/replay.ts";
import { useReplayFrame, useReplayState } from "../../../../playback/replay/use.ts";
import { ClientCards } from "../../../stage/stack/client-cards.tsx";
import { KeyCards } from "../../../stage/stack/key-cards.tsx";
import { cardsIn, isNarrow, logLayout } from "../../../stage/stack/layout.ts";
import { STACK_MESSAGES } from "../../../stage/stack/messages.ts";
import { StackLog, StageList } from "../../../stage/stack/stack-log.tsx";
import { useRoom } from "../../../stage/stack/use-room.ts";
import { useStoryStrings } from "../../../stage/words/messages.ts";
import { Console, Store } from "../cluster/cluster-data.tsx";
import { showsConsole } from "../cluster/models.ts";
import { Server, Servers } from "../servers.tsx";
import { useHighlight } from "../use-highlight.ts";
import { stackAt } from "./model.ts";
import css from "./story-stack.module.css";

/** In rem. */
const WIDE = { width: 54, height: 22, ring: 15 };
const STORE_ROWS = 3;

export function StoryStack() {
  const strings = useStoryStrings();
  const messages = STACK_MESSAGES[strings.lang];
  const { replay, at } = useReplayFrame();
  const hides = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.hides);
  const hasConsole = useReplayState(({ chapter }) => showsConsole(replay, chapter.scenes));
  const highlighted = useHighlight();
  const [measure, { width, height }] = useRoom();
  const [measureLog, logRoom] = useRoom();
  const members = replay.servers.length;
  const hasLock = replay.lab !== undefined;
  const isWide = hasLock && members <= 3 && width >= WIDE.width && height >= WIDE.height;
  const layout = logLayout(logRoom, { members, hasHeads: !isWide, hasLongNames: !hasLock });
  const { clients, keys, log, heads, progress } = stackAt(replay, at, strings, layout);
  const room = cardsIn(width - (isWide ? WIDE.ring : 0), clients.length);
  const layer = (name: "lock" | "keys" | "logs", label: string, content: ReactNode) => (
    <section
      className={css["layer"]}
      aria-label={label}
      data-layer={name}
      data-hidden={hides?.some((one) => one === name) ? "" : undefined}
      data-highlighted={highlighted(name) ?? (name === "keys" && !isWide ? highlighted("lock") : undefined)}
    >
      {content}
    </section>
  );
  const cards = (
    <ClientCards
      {...{ keys, at, room }}
      clients={clients.map((client) => ({ ...client, highlighted: highlighted(clientName(client.id)) }))}
      layout={isWide ? "wide" : isNarrow(width) ? "rows" : "compact"}
    />
  );
  return (
    <div ref={measure} className={css["stack"]} data-wide={isWide ? "" : undefined}>
      {isWide && (
        <div className={css["ring"]}>
          <Servers open />
        </div>
      )}
      <div className={css["layers"]}>
        {isWide && layer("lock", messages.lock, cards)}
        {hasLock ? (
          layer(
            "keys",
            isWide ? messages.store : messages.lock,
            isWide ? <KeyCards keys={keys} at={at} columns={room} /> : cards,
          )
        ) : (
          <div className={css["store"]}>
            {hasConsole && <Console />}
            <Store rows={STORE_ROWS} />
          </div>
        )}
        {layer(
          "logs",
          messages.log,
          <>
            <StackLog
              model={log}
              layout={layout}
              box={{ ref: measureLog }}
              heads={isWide ? undefined : heads}
              renderCircle={(id) =>
                serversAt(replay, at).map((server) => server.id === id && <Server key={id} server={server} small />)
              }
            />
            {!isNarrow(width) && <StageList {...progress} />}
          </>,
        )}
      </div>
    </div>
  );
}
