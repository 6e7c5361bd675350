/** What a click in the live picture opens: a member's panel, a client's or link's menu, a list, the log's slider, or the legend. */
import type { ComponentProps, ComponentType, ReactNode } from "react";
import type { MessageId, ProcessId } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer } from "../../../../playback/live/use.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";
import { Range } from "../../../../shared/ui/field.tsx";
import { MenuAt } from "../../../../shared/ui/menu.tsx";
import { PopoverAt } from "../../../../shared/ui/popover.tsx";
import { connectedMembers } from "../../../picture/model/connections.ts";
import FlightPopover from "../../cluster/flight-popover.tsx";
import { LinkMenu } from "../../cluster/link-menu.tsx";
import ProcessMenu from "../../cluster/process-menu.tsx";
import type { LinkId, Opening, PictureControls } from "../../../picture/paint/controls.ts";
import { PICTURE_MESSAGES } from "../../../picture/scene/messages.ts";
import type { Scene } from "../../../picture/scene.ts";
import { pauseBeforeWrite } from "../../lock/guided-offer.ts";
import { LOCK_MESSAGES } from "../../../stage/lock/messages.ts";
import { DETAIL_MESSAGES } from "./detail-messages.ts";
import { guideStepIn } from "./guide.ts";
import { showCode } from "./code-choice.tsx";
import { Legend, type LegendGroup } from "../legend/legend.tsx";
import { TOOL_MESSAGES } from "../../cluster/tool-messages.ts";
import css from "./popups.module.css";

export interface Opened extends Opening {
  readonly what: Parameters<PictureControls["open"]>[0] | MessageId;
  readonly opener: HTMLElement | null;
}

export interface PopupProps {
  readonly opened: Opened;
  readonly scene: Scene;
  readonly range: ComponentProps<typeof Range> | null;
  readonly onClose: () => void;
}

export interface ServerMenuProps extends Opening, Pick<PopupProps, "scene" | "onClose"> {
  readonly id: ProcessId;
}

interface Props extends PopupProps {
  readonly ServerMenu: ComponentType<ServerMenuProps>;
  readonly legend: readonly LegendGroup[];
}

const isLink = (what: string): what is LinkId => what.includes(" ");

export function Popups({ opened: { what, opener, ...at }, scene, range, onClose, ServerMenu, legend }: Props) {
  const { lang } = useLanguage();
  const player = usePlayer();
  const messages = TOOL_MESSAGES[lang];
  const { store, cards, tiles } = scene;
  const place = { ...at, onClose };
  if (typeof what === "number") return <FlightPopover message={what} {...place} />;
  if (what === "legend") return <Legend groups={legend} scene={scene} onClose={onClose} />;
  if (what === "log")
    return (
      <PopoverAt label={PICTURE_MESSAGES[lang].older} {...place}>
        {range && <Range {...range} />}
      </PopoverAt>
    );
  if (what === "keys" || what === "clients") {
    const title = what === "keys" ? messages.allKeys : messages.allClients;
    const items =
      what === "keys"
        ? [...store.keys, ...store.leases].map(
            ({ is, id, label }) => ({ kind: is === "lease" ? is : "key", id, label }) as const,
          )
        : tiles.map(({ id, name, tile }) => ({ kind: "client", id, label: `${name}: ${tile.description}` }) as const);
    const entries = items.map(({ kind, id, label }) => ({
      id,
      title: label,
      onSelect: () => focusOn(player, { followed: { kind, id } }),
    }));
    return <MenuAt label={title} {...{ title, entries }} {...place} returnTo={opener} />;
  }
  if (isLink(what)) return <LinkMenu id={what} clientName={scene.model.nameOf} {...place} />;
  const client = [...cards, ...tiles].find(({ id }) => id === what);
  if (client === undefined) return <ServerMenu id={what} scene={scene} {...place} />;
  const about = (
    <div className={css["about"]}>
      <b>{DETAIL_MESSAGES[lang].followed.client(client.name, client.card.text[0])}</b> <div>{client.description}</div>
    </div>
  );
  const step = guideStepIn(readRunState(player.runId));
  const canPause = step?.is === "pause" && step.client === what;
  const pause = {
    id: "before-write",
    title: LOCK_MESSAGES[lang].pauseBeforeWrite(client.name),
    onSelect: () => void pauseBeforeWrite(player, what),
  };
  const code = { id: "code", title: messages.showCode, separated: true, onSelect: () => showCode(true) };
  return <ProcessMenu id={what} {...place} onWrite={null} about={about} more={canPause ? [pause, code] : [code]} />;
}

interface FactsProps extends Pick<ServerMenuProps, "scene" | "id"> {
  /** Default: the server's accessible name. */
  readonly title?: string | undefined;
  readonly facts: readonly (readonly [name: string, value: ReactNode])[];
  /** Default: the clients that it serves. */
  readonly remark?: string | undefined;
}

/** The head of a server's panel. */
export function ServerFacts({
  scene: { view, model, members, places, language },
  id,
  title,
  facts,
  remark,
}: FactsProps) {
  const { serves, servesNobody } = DETAIL_MESSAGES[language.lang].panel;
  const served = [...places.keys()]
    .flatMap((client) => (connectedMembers(view, client).includes(id) ? model.nameOf(client) : []))
    .sort();
  return (
    <div className={css["about"]}>
      <b>{title ?? members.find((one) => one.id === id)?.label}</b>
      <div className={css["facts"]}>
        {facts.map(([name, value]) => (
          <div key={name}>
            {name} <b>{value ?? "–"}</b>{" "}
          </div>
        ))}
      </div>
      <div>{remark ?? (served.length === 0 ? servesNobody : serves(language.list(served)))}</div>
    </div>
  );
}
