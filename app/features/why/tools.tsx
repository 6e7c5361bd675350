import { useStore } from "zustand";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { LINEAR } from "./axis.ts";
import type { DiagramProps } from "./model.ts";
import { diagramImage } from "./image.ts";
import { saveTrace } from "./trace-file.ts";
import css from "./view.module.css";

interface Props extends DiagramProps {
  readonly isList: boolean;
  readonly onList: () => void;
}

const FORMATS = ["svg", "png", "jsonl", "shiviz"] as const;

export function Tools({ model, charted, isList, onList }: Props) {
  const [{ strings }, { source, store }] = [charted.narrator, model];
  const playing = useStore(store, (state) => (state.playing ? "pause" : "play"));
  const isCompressed = useStore(store, ({ axis }) => axis !== LINEAR);
  const canCompressWaits = useStore(store, ({ answer, canCompress }) => answer !== null && canCompress);
  const save = async (format: (typeof FORMATS)[number]): Promise<void> => {
    const { run, diagram } = await model.masked(charted);
    const { chart } = diagram.reader;
    if (format === "svg" || format === "png")
      saveFile(await diagramImage(diagram, format), `lockstep-space-time.${format}`);
    else await saveTrace({ ...run, at: chart.endsAt }, format, chart);
  };
  return (
    <div className={css["tools"]}>
      <Button square aria-label={strings[playing]} onClick={() => source.toggle()}>
        <Icon name={playing} />
      </Button>
      <Button square aria-label={strings.zoomOut} onClick={() => model.zoom(0.5)}>
        −
      </Button>
      <Button square aria-label={strings.zoomIn} onClick={() => model.zoom(2)}>
        +
      </Button>
      <Button look="quiet" onClick={() => model.showWhole()}>
        {strings.whole}
      </Button>
      {canCompressWaits ? (
        <Button look="quiet" aria-pressed={isCompressed} onClick={() => model.setCompressed(!isCompressed)}>
          {strings.shortenWaits}
        </Button>
      ) : null}
      <Button look="quiet" aria-pressed={isList} onClick={onList}>
        {strings.list}
      </Button>
      <details name="why-tools">
        <summary>{strings.legend}</summary>
        <div>
          {strings.marks.map((mark) => (
            <small key={mark}>{mark}</small>
          ))}
        </div>
      </details>
      <details name="why-tools">
        <summary>{strings.save}</summary>
        <div>
          {FORMATS.map((format) => (
            <Button
              key={format}
              look="quiet"
              onClick={() => void save(format).catch(() => store.setState({ error: "unsaved" }))}
            >
              {strings.formats[format]}
            </Button>
          ))}
          <small>{strings.masked}</small>
        </div>
      </details>
    </div>
  );
}
