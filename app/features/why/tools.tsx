import { useStore } from "zustand";
import { present } from "../../../engine/index.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { STRAIGHT } from "./axis.ts";
import type { Charted, Inquiry } from "./inquiry.ts";
import { pictureOf } from "./picture.ts";
import { saveTrace } from "./trace-file.ts";
import css from "./view.module.css";

interface Props {
  readonly inquiry: Inquiry;
  readonly charted: Charted;
  readonly isList: boolean;
  readonly onList: () => void;
}

const FORMATS = ["svg", "png", "jsonl", "shiviz"] as const;

export function Tools({ inquiry, charted, isList, onList }: Props) {
  const [{ words }, { chart }, { source, store }] = [charted.voice, charted.reader, inquiry];
  const playing = useStore(store, (look) => (look.playing ? "pause" : "play"));
  const isBent = useStore(store, ({ axis }) => axis !== STRAIGHT);
  const canBend = useStore(store, ({ answer, bends }) => answer !== null && bends);
  const save = async (format: (typeof FORMATS)[number]): Promise<void> => {
    if (format === "svg" || format === "png")
      saveFile(await pictureOf({ ...charted, ...inquiry.state }, format), `lockstep-space-time.${format}`);
    else await saveTrace({ ...present(await source.recording(), "a run"), at: chart.endsAt }, format, chart);
  };
  return (
    <div className={css["tools"]}>
      <Button square aria-label={words[playing]} onClick={() => source.toggle()}>
        <Icon name={playing} />
      </Button>
      <Button square aria-label={words.zoomOut} onClick={() => inquiry.zoom(0.5)}>
        −
      </Button>
      <Button square aria-label={words.zoomIn} onClick={() => inquiry.zoom(2)}>
        +
      </Button>
      <Button look="quiet" onClick={() => inquiry.showWhole()}>
        {words.whole}
      </Button>
      {canBend ? (
        <Button look="quiet" aria-pressed={isBent} onClick={() => inquiry.bend(!isBent)}>
          {words.bend}
        </Button>
      ) : null}
      <Button look="quiet" aria-pressed={isList} onClick={onList}>
        {words.list}
      </Button>
      <details name="why-tools">
        <summary>{words.legend}</summary>
        <div>
          {words.marks.map((mark) => (
            <small key={mark}>{mark}</small>
          ))}
        </div>
      </details>
      <details name="why-tools">
        <summary>{words.save}</summary>
        <div>
          {FORMATS.map((format) => (
            <Button
              key={format}
              look="quiet"
              onClick={() => void save(format).catch(() => store.setState({ trouble: "unsaved" }))}
            >
              {words.formats[format]}
            </Button>
          ))}
          <small>{words.unmasked}</small>
        </div>
      </details>
    </div>
  );
}
