import type { ReactNode } from "react";
import type { FlightKind } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { GlyphIcon } from "../../views/cluster/glyph-icon.tsx";
import { MarkIcon } from "../../views/cluster/mark-icon.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Check } from "../../shared/ui/field.tsx";
import css from "./help.module.css";

const KINDS: readonly FlightKind[] = [
  "vote-request",
  "pre-vote-request",
  "vote-granted",
  "vote-refused",
  "append",
  "append-ok",
  "append-refused",
  "heartbeat",
  "heartbeat-ok",
  "snapshot",
  "forward",
  "request",
  "response",
];
const MARKS = ["ring", "term", "volatile", "committed"] as const;

interface Props {
  readonly keys: boolean;
  readonly onKeys: (on: boolean) => void;
  readonly onClose: () => void;
}

/** Explains the gestures, keyboard shortcuts and symbols. */
export default function HelpDialog({ keys, onKeys, onClose }: Props) {
  const text = useText();
  const shift = text("key.shift");
  const alt = text("key.alt");
  const list: readonly (readonly [readonly string[], string])[] = [
    [[text("key.space")], text("help.key.space")],
    [["←", "→"], text("help.key.step")],
    [[`${shift} ←`, `${shift} →`], text("help.key.message")],
    [[`${alt} ←`, `${alt} →`], text("help.key.role")],
    [["L"], text("help.key.leader")],
    [["H"], text("help.key.heal")],
    [["1", "2"], text("help.key.tabs")],
    [["?"], text("help.key.help")],
    [[text("key.enter")], text("help.key.member")],
    [["M"], text("help.key.menu")],
    [[text("key.tab")], text("help.key.focus")],
  ];
  return (
    <Dialog title={text("help.heading")} close={text("app.close")} wide onClose={onClose}>
      <div className={css["help"]}>
        <Part title={text("help.pointer")}>
          <ul>
            <li>{text("help.pointer.click")}</li>
            <li>{text("help.pointer.menu")}</li>
            <li>{text("help.pointer.message")}</li>
            <li>{text("help.pointer.cut")}</li>
            <li>{text("help.pointer.lasso")}</li>
          </ul>
        </Part>
        <Part title={text("help.keys")}>
          <dl className={css["keys"]}>
            {list.map(([names, what]) => (
              <div key={what}>
                <dt>
                  {names.map((name) => (
                    <kbd key={name}>{name}</kbd>
                  ))}
                </dt>
                <dd>{what}</dd>
              </div>
            ))}
          </dl>
          <Check label={text("help.keys.on")} checked={keys} onChange={onKeys} />
        </Part>
        <Part title={text("help.marks")}>
          <ul className={css["marks"]}>
            {KINDS.map((kind) => (
              <li key={kind}>
                <GlyphIcon kind={kind} /> {text(`flight.${kind}`)}
              </li>
            ))}
            <li>
              <GlyphIcon kind="lost" /> {text("help.mark.lost")}
            </li>
            {MARKS.map((mark) => (
              <li key={mark}>
                <MarkIcon mark={mark} /> {text(`help.mark.${mark}`)}
              </li>
            ))}
          </ul>
        </Part>
      </div>
      <p>
        <a href="LICENSES.txt" target="_blank">
          {text("help.licences")}
        </a>
      </p>
    </Dialog>
  );
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h3>{title}</h3>
      {children}
    </section>
  );
}
