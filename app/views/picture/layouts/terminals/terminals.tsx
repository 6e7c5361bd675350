/** The terminals, and above them a chip for each other client. */
import type { MouseEvent, ReactNode } from "react";
import type { ConsoleLine } from "../../../../../engine/index.ts";
import { Transcript } from "../../../stage/console/transcript.tsx";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import shared from "../../paint/picture.module.css";
import { Marks } from "../../paint/paint.tsx";
import { boxStyle, flag, rem } from "../../paint/style.ts";
import { type ChipContent, LINE_HEIGHT, TERMINAL_FRAME, type TerminalFace } from "./faces.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";
import type { TerminalScene } from "./scene.ts";
import css from "./terminals.module.css";

/** What a live run adds. Without it, the terminals only show. */
export interface TerminalControls {
  /** Follows the heading. */
  readonly heading: ReactNode;
  readonly menusOf: (face: TerminalFace) => ReactNode;
  /** Null where the reader may not type. */
  readonly promptOf: ((face: TerminalFace) => ReactNode) | null;
  /** Stands in a terminal that has no lines yet. */
  readonly hint: ReactNode;
  readonly vacancy: ReactNode;
  readonly onChip: (chips: readonly ChipContent[], event: MouseEvent<HTMLElement>) => void;
}

interface Props {
  readonly scene: TerminalScene;
  readonly controls?: TerminalControls | undefined;
  /** Translates the shell's own notices, and adds the page's hints. */
  readonly worded?: (lines: readonly ConsoleLine[]) => readonly ConsoleLine[];
}

export function Terminals(props: Props) {
  const { scene, controls } = props;
  const { marks, menus, chips, terminals, vacancy } = scene.console;
  return (
    <section
      aria-label={PICTURE_MESSAGES[scene.language.lang].clients}
      data-panel="console"
      tabIndex={-1}
      className={css["clients"]}
    >
      <div className={shared["heading"]}>
        <Marks of={marks} />
      </div>
      {controls && (
        <div className={shared["menus"]} style={boxStyle(menus)}>
          {controls.heading}
        </div>
      )}
      {chips.map(({ clients, label, box, marks: own }) => (
        <button
          key={clients[0]?.id}
          type="button"
          className={css["chip"]}
          style={boxStyle(box)}
          title={label}
          aria-label={label}
          data-chip={clients.length === 1 ? clients[0]?.kind : "more"}
          disabled={controls === undefined}
          onClick={(event) => controls?.onChip(clients, event)}
        >
          <Marks of={own} within={box} />
        </button>
      ))}
      {terminals.map((face) => (
        <Terminal key={face.id} {...props} face={face} />
      ))}
      {vacancy && (
        <div className={shared["heading"]}>
          <Marks of={controls?.vacancy ? vacancy.marks : [...vacancy.marks, ...vacancy.note.marks]} />
        </div>
      )}
      {vacancy && controls?.vacancy && (
        <div className={css["vacancy"]} style={boxStyle(vacancy.box)}>
          {controls.vacancy}
        </div>
      )}
    </section>
  );
}

function Terminal({ scene, controls, worded, face }: Props & { readonly face: TerminalFace }) {
  const { name, box, marks, menus, terminal, status, statusLine } = face;
  const { lines, busy } = terminal;
  const { head, padding } = TERMINAL_FRAME;
  const isAlone = (scene.view.etcd?.terminals?.size ?? 0) === 0;
  const sizes = { padding: [head, padding, padding].map(rem).join(" "), "--line-height": rem(LINE_HEIGHT) };
  return (
    <div
      className={css["terminal"]}
      style={{ ...boxStyle(box), ...sizes }}
      data-terminal={name}
      data-large={flag(scene.isRaftCovered)}
    >
      <header>
        <Marks of={marks} within={box} />
        <div className={css["menus"]} style={boxStyle(menus, box)}>
          {controls?.menusOf(face)}
        </div>
      </header>
      {lines.length === 0 && controls?.hint}
      <Transcript
        model={{ lines: worded?.(lines) ?? lines, isBusy: busy && status === "" }}
        label={isAlone ? TERMINAL_MESSAGES[scene.language.lang].output : name}
        isInteractive={Boolean(controls?.promptOf)}
      />
      {controls?.promptOf?.(face) ??
        (statusLine && (
          <p className={css["status"]} style={{ height: rem(statusLine.box.height) }}>
            <Marks of={statusLine.marks} within={statusLine.box} />
          </p>
        ))}
    </div>
  );
}
