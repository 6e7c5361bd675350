/** Share's figure of the incident: a preview, its files and its text alternative. */
import { useCallback, useMemo, useState } from "react";
import { isFaultCommand, recordedPlot, type TimedAnnotation } from "../../../engine/api/annotate.ts";
import { inMicros, SECOND } from "../../../engine/index.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { OutgoingRun, SharedRecording } from "../../playback/outgoing.ts";
import { dataUrlOf } from "../../shared/draw/svg.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { figureImage } from "../../views/figure/draw.ts";
import { textAlternative } from "../../views/figure/text-alternative.ts";
import { drawStyleOf } from "../../views/image/style.ts";
import { choiceFor, type FigureChoice, type FigureRun, makeFigure } from "../figure/figure.ts";
import { imageBlob } from "../export/image.ts";
import css from "./figure.module.css";
import { fileNameOf, isOwnStory } from "./files.ts";
import { MESSAGES as SHARE_MESSAGES } from "./messages.ts";
import { useExportJob } from "./use-export-job.ts";

const MESSAGES = defineMessages({
  en: {
    heading: "Figure of the incident",
    drawing: "Drawing the figure…",
    below: "Below it",
    nothing: "No other run",
    save: (format: string) => `Save as ${format}`,
    copy: "Copy as text",
    edit: "Edit its words and names",
    alternative: "Text alternative",
  },
  zh: {
    heading: "事故图",
    drawing: "正在绘图…",
    below: "下方对比",
    nothing: "不对比",
    save: (format) => `保存为 ${format}`,
    copy: "复制为文字",
    edit: "编辑文字和名称",
    alternative: "替代文本",
  },
});

interface Props {
  readonly run: OutgoingRun;
  /** Opens the editor on that run and story. */
  readonly onEdit: ((run: SharedRecording) => void) | undefined;
}

async function figureRunOf(outgoing: OutgoingRun): Promise<FigureRun> {
  const { info, position } = outgoing;
  if (isOwnStory(info)) return await outgoing.story();
  const run = await outgoing.recording();
  return { ...run, view: { ...run.view, compared: info.compared }, story: { origin: position.origin / SECOND } };
}

export function FigureSection({ run, onEdit }: Props) {
  const lang = useLang();
  const choice = useAsync(useCallback(async () => choiceFor(await figureRunOf(run), lang), [run, lang]));
  // The dialog itself says why a run cannot leave.
  if (choice === undefined || choice instanceof Error || choice.run.commands.length === 0) return null;
  return <FigureOfRun {...{ choice, onEdit }} name={`${fileNameOf(run.info)}-figure`} />;
}

/** The first draft is shown in the figure, which is what its author is editing. */
async function forEditor(run: FigureRun, story: TimedAnnotation): Promise<SharedRecording> {
  const { spec, commands, name, futures } = run;
  const recording = await computeOnWorker((engine) =>
    engine.recordingAt(recordedPlot({ spec, commands }, story), [], inMicros(story.end)),
  );
  const isDraft = !run.story?.captions?.length;
  return {
    ...recording,
    name,
    futures,
    view: {},
    story: isDraft ? { ...story, show: "figure", poster: story.end } : story,
  };
}

function FigureOfRun({
  choice,
  name,
  onEdit,
}: Pick<Props, "onEdit"> & { readonly choice: FigureChoice; readonly name: string }) {
  const { run, comparisons, usual } = choice;
  const [messages, shared] = [useMessages(MESSAGES), useMessages(SHARE_MESSAGES)];
  const lang = useLang();
  const theme = useResolvedTheme();
  const [place, setPlace] = useState(usual === undefined ? -1 : comparisons.indexOf(usual));
  const [isTextOpen, setTextOpen] = useState(false);
  const { status, stop, save } = useExportJob();
  // A long run takes seconds to replay, and must not hold up the run's own worker.
  const result = useAsync(
    useCallback(() => makeFigure(run, comparisons[place], lang, computeOnWorker), [run, comparisons, place, lang]),
  );
  const made = result instanceof Error ? undefined : result;
  const svg = useMemo(() => made && figureImage(drawStyleOf({ lang, theme }), made.figure), [made, lang, theme]);
  // Only the replay shows whether a typed command was a fault.
  if (made === null || (result === undefined && !run.commands.some(({ command }) => isFaultCommand(command))))
    return null;
  const text = made && textAlternative(made.figure, lang);
  const fail = (error: unknown): void => stop(shared.failed(String(error)));
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text ?? "");
      stop(shared.copied);
    } catch {
      setTextOpen(true);
      stop(shared.noClipboard);
    }
  };
  return (
    <section className={css["figure"]} aria-label={messages.heading}>
      <h3>{messages.heading}</h3>
      <div className={css["actions"]}>
        {(["png", "svg"] as const).map((as) => (
          <Button key={as} disabled={!svg} onClick={() => void save(`${name}.${as}`, () => imageBlob(svg ?? "", as))}>
            {messages.save(as.toUpperCase())}
          </Button>
        ))}
        <Button disabled={!made} onClick={() => void copy()}>
          {messages.copy}
        </Button>
        {onEdit && (
          <Button disabled={!made} onClick={() => made && void forEditor(run, made.story).then(onEdit, fail)}>
            {messages.edit}
          </Button>
        )}
      </div>
      {isTextOpen && (
        <textarea
          readOnly
          rows={6}
          aria-label={messages.alternative}
          value={text}
          onFocus={({ target }) => target.select()}
        />
      )}
      {comparisons.length > 0 && (
        <Select
          label={messages.below}
          value={String(place)}
          options={[
            { value: "-1", text: messages.nothing },
            ...comparisons.map((one, i) => ({ value: String(i), text: one.name })),
          ]}
          onChange={(value) => setPlace(Number(value))}
        />
      )}
      <div className={css["preview"]}>
        {made && svg ? <img src={dataUrlOf(svg)} alt={made.figure.title} /> : null}
        {result instanceof Error ? <p role="alert">{result.message}</p> : null}
        {result === undefined ? <p>{messages.drawing}</p> : null}
      </div>
      <p aria-live="polite">{status}</p>
    </section>
  );
}
