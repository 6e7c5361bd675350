/** The terminals, and above them a chip for each other client. */
import type { MouseEvent, ReactNode } from "react";
import type { ConsoleLine } from "../../../../../engine/index.ts";
import { Transcript } from "../../console/transcript.tsx";
import { PICTURE_MESSAGES } from "../picture/messages.ts";
import shared from "../picture/picture.module.css";
import { boxStyle, flag, rem } from "../picture/style.ts";
import { widthOf } from "../picture/text-fit.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";
import { type ChipFace, LINE_HEIGHT, TERMINAL_FRAME, type TerminalFace, type TerminalScene } from "./scene.ts";
import css from "./terminals.module.css";

/** What a live run adds. Without it, the terminals only show. */
export interface TerminalControls {
  /** Follows the heading. */
  readonly heading: ReactNode;
  readonly headWidth: number;
  readonly menusOf: (face: TerminalFace) => ReactNode;
  /** Null where the reader may not type. */
  readonly promptOf: ((face: TerminalFace) => ReactNode) | null;
  /** Stands in a terminal that has no lines yet. */
  readonly hint: ReactNode;
  readonly vacancy: ReactNode;
  readonly onChip: (chips: readonly ChipFace[], event: MouseEvent<HTMLElement>) => void;
}

interface Props {
  readonly scene: TerminalScene;
  readonly controls?: TerminalControls | undefined;
  /** The shell's own notices have words in each language. */
  readonly worded?: (line: ConsoleLine) => ConsoleLine;
}

export function Terminals(props: Props) {
  const { scene, controls } = props;
  const { layout, language, terminals, chips, hiddenChips, vacancy } = scene;
  const { clients, moreClients } = PICTURE_MESSAGES[language.lang];
  const messages = TERMINAL_MESSAGES[language.lang];
  const [first] = chips;
  const [hidden] = hiddenChips;
  const labelX = (first?.box.x ?? 0) - widthOf(messages.services, { size: 14 }) - 6;
  return (
    <section aria-label={clients} data-panel="console" tabIndex={-1} className={css["clients"]}>
      <div className={shared["head"]} style={boxStyle(layout.heads.clients)}>
        <b>{clients}</b> {controls?.heading}
        {first?.kind === "service" && labelX > (controls?.headWidth ?? 64) && (
          <span className={css["label"]} style={{ left: rem(labelX) }}>
            {messages.services}
          </span>
        )}
      </div>
      {chips.map((chip) => (
        <Chip key={chip.id} chips={[chip]} text={chip.name} label={chip.fault} controls={controls} />
      ))}
      {hidden && (
        <Chip
          chips={hiddenChips}
          text={`+${hiddenChips.length}`}
          label={moreClients(hiddenChips.length)}
          controls={controls}
        />
      )}
      {terminals.map((face) => (
        <Terminal key={face.id} {...props} face={face} />
      ))}
      {vacancy && (
        <div className={css["vacancy"]} style={boxStyle(vacancy)}>
          {controls?.vacancy ?? <p>{messages.noTerminal}</p>}
        </div>
      )}
    </section>
  );
}

interface ChipProps extends Pick<Props, "controls"> {
  /** One, or all that a count stands for. */
  readonly chips: readonly ChipFace[];
  readonly text: string;
  readonly label: string;
}

function Chip({ chips, text, label, controls }: ChipProps) {
  const [chip] = chips;
  if (chip === undefined) return null;
  const name = label === "" ? text : `${text}: ${label}`;
  return (
    <button
      type="button"
      className={css["chip"]}
      style={boxStyle(chip.box)}
      title={name}
      aria-label={name}
      data-chip={chips.length === 1 ? chip.kind : "more"}
      data-faulty={flag(chips.some(({ fault }) => fault !== ""))}
      disabled={controls === undefined}
      onClick={(event) => controls?.onChip(chips, event)}
    >
      {text}
    </button>
  );
}

function Terminal({ scene, controls, worded, face }: Props & { readonly face: TerminalFace }) {
  const { name, fault, box, terminal, status, isStalled } = face;
  const { lines, busy } = terminal;
  const isAlone = (scene.view.etcd?.terminals?.size ?? 0) === 0;
  const sizes = { "--head": rem(TERMINAL_FRAME.head), "--line-height": rem(LINE_HEIGHT) };
  return (
    <div
      className={css["terminal"]}
      style={{ ...boxStyle(box), ...sizes }}
      data-terminal={name}
      data-faulty={flag(fault !== "")}
      data-stalled={flag(isStalled)}
      data-large={flag(scene.isRaftCovered)}
    >
      <header>
        <b>{name}</b> {fault && <em>{fault}</em>} {controls?.menusOf(face)}
      </header>
      {lines.length === 0 && controls?.hint}
      <Transcript
        model={{ lines: worded ? lines.map(worded) : lines, isBusy: busy && status === "" }}
        label={isAlone ? TERMINAL_MESSAGES[scene.language.lang].output : name}
        isInteractive={Boolean(controls?.promptOf)}
      />
      {controls?.promptOf?.(face) ?? (status && <p className={css["status"]}>{status}</p>)}
    </div>
  );
}
