import { HOPS_SPAN_MAX } from "../../../engine/api/replay.ts";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { RUN_FILE_ENDING, SECOND } from "../../../engine/index.ts";
import { useLang } from "../../i18n/store.ts";
import type { OutgoingRun } from "../../playback/outgoing.ts";
import type { RunInfo } from "../../playback/playback.ts";
import { usePlayback } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { shownHeads } from "../../views/picture/shown-head.ts";
import { animationOf, type AnimationRequest } from "../export/animation.ts";
import { captureStill } from "../export/capture.ts";
import { UNCAPTIONED_SECONDS } from "../export/clip.ts";
import { loadFont } from "../export/image.ts";
import { SECONDS_MAX, secondsOf, timedChapter } from "../export/pacing.ts";
import { snapshotOf } from "../export/snapshot.ts";
import { fileNameOf, htmlFile, isOwnStory, runFile } from "./files.ts";
import { MESSAGES } from "./messages.ts";
import css from "./save.module.css";
import { inSeconds, typedSpan } from "./typed-span.ts";
import { type ExportJob, useExportJob } from "./use-export-job.ts";

const STILLS = ["svg", "png"] as const;

interface Props {
  readonly run: OutgoingRun;
  /** A screenshot copies the page, which shows the secrets. */
  readonly hidesSecrets: boolean;
  /** Each increase moves the focus to the button for a GIF. */
  readonly gifRequests: number;
  readonly onOpenFile: (file: File) => void;
}

export function Save({ run, hidesSecrets, gifRequests, onOpenFile }: Props) {
  const [playback, { info }] = [usePlayback(), run];
  const name = fileNameOf(info);
  const recording = () => (isOwnStory(info) ? run.story() : run.recording());
  const appearance = { lang: useLang(), theme: useResolvedTheme() };
  const strings = MESSAGES[appearance.lang];
  const { status, part, stop, save } = useExportJob();
  const button = (label: string, ending: string, make: ExportJob) => (
    <Button key={label} onClick={() => void save(name + ending, make)}>
      {label}
    </Button>
  );
  const trace = async (format: "jsonl" | "shiviz"): Promise<void> => {
    stop(strings.working);
    try {
      await (await import("../why/trace-file.ts")).saveTrace(await recording(), format);
      stop();
    } catch (error) {
      stop(strings.failed(String(error)));
    }
  };
  const screenshot = async (as: (typeof STILLS)[number]): Promise<Blob> => {
    if ((await run.masked()).length > 0) throw new Error(strings.pageHasSecrets);
    return await snapshotOf(document.body.getBoundingClientRect(), appearance.theme, as, loadFont);
  };
  const replay = (request: AnimationRequest): void =>
    void save(`${name}.${request.as}`, async (onProgress) => {
      if (request.as !== "gif" && !(await (await import("../export/video.ts")).canEncode(request.as)))
        throw new Error(strings.noVideo);
      return await animationOf(run, request, appearance, onProgress);
    });
  return (
    <section className={css["save"]}>
      <h3>{strings.export}</h3>
      <Row label={strings.offline}>{button(strings.html, ".html", () => htmlFile(run, appearance.lang))}</Row>
      <Row label={strings.moment}>
        {STILLS.map((as) =>
          button(as.toUpperCase(), `.${as}`, () => captureStill(run, shownHeads.get(playback), { ...appearance, as })),
        )}
      </Row>
      <Row label={strings.page}>
        {hidesSecrets ? (
          <small>{strings.pageHasSecrets}</small>
        ) : (
          STILLS.map((as) => button(as.toUpperCase(), `-page.${as}`, () => screenshot(as)))
        )}
      </Row>
      <AnimationRow {...{ info, strings, gifRequests }} onSave={replay} />
      <Row label={isOwnStory(info) ? strings.storyFile : strings.run}>
        {button(strings.save, RUN_FILE_ENDING, async () => runFile(await recording(), run.compute, appearance.lang))}
        <FileButton label={strings.open} onFile={onOpenFile} />
      </Row>
      <Row label={strings.trace}>
        <Button onClick={() => void trace("jsonl")}>JSON Lines</Button>
        <Button onClick={() => void trace("shiviz")}>ShiViz</Button>
      </Row>
      <div className={css["row"]}>
        <span aria-live="polite">{status}</span>
        {part === undefined ? null : (
          <>
            <progress aria-label={strings.working} value={part} />
            <Button onClick={() => stop()}>{strings.stop}</Button>
          </>
        )}
      </div>
    </section>
  );
}

function Row({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className={css["row"]} role="group" aria-label={label}>
      <span>{label}</span>
      {children}
    </div>
  );
}

interface AnimationRowProps extends Pick<Props, "gifRequests"> {
  readonly info: RunInfo;
  readonly strings: typeof MESSAGES.en;
  readonly onSave: (request: AnimationRequest) => void;
}

function AnimationRow({ info, strings, gifRequests, onSave }: AnimationRowProps) {
  const gifButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // A dialog that opens or closes moves the focus too, so this comes a frame later.
    const frame = gifRequests > 0 ? requestAnimationFrame(() => gifButton.current?.focus()) : 0;
    return () => cancelAnimationFrame(frame);
  }, [gifRequests]);
  const [first, last] = inSeconds(info.span);
  const [start, end] = inSeconds(info.proposed ?? info.span);
  const [typed, setTyped] = useState({ from: String(start), to: String(end), lasts: "" });
  const chosen = typedSpan(Number(typed.from), Number(typed.to), info.span);
  const span = chosen ?? info.span;
  const timed = info.narration && timedChapter(info.narration.script, info.narration.chapter);
  const usual = Math.max(1, Math.ceil(timed ? secondsOf(timed, span) : UNCAPTIONED_SECONDS));
  const seconds = Number(typed.lasts || usual);
  const fits = chosen !== null && seconds > 0 && seconds <= SECONDS_MAX;
  const [wasRefused, setRefused] = useState(false);
  const isStack = timed ? timed.scenes.some(({ show }) => show === "stack") : info.proposed !== undefined;
  // A story has been recorded as a whole.
  const recorded = info.narration ? info.span : span;
  const save = (as: AnimationRequest["as"]): void => {
    setRefused(!fits);
    if (fits) onSave({ ...span, as, seconds });
  };
  return (
    <Row label={strings.animation}>
      <Button ref={gifButton} {...(gifRequests > 0 && { look: "solid" })} onClick={() => save("gif")}>
        GIF
      </Button>
      <Button onClick={() => save("mp4")}>MP4</Button>
      <Button onClick={() => save("webm")}>WebM</Button>
      {wasRefused && !fits && <p role="alert">{strings.badSpan(first, last, SECONDS_MAX)}</p>}
      <div className={css["figures"]}>
        {(["from", "to", "lasts"] as const).map((name) => (
          <TextField
            key={name}
            type="number"
            step="any"
            label={strings[name]}
            value={typed[name]}
            placeholder={name === "lasts" ? String(usual) : undefined}
            onChange={(value) => setTyped({ ...typed, [name]: value })}
          />
        ))}
      </div>
      {isStack && recorded.to - recorded.from > HOPS_SPAN_MAX && <p>{strings.noHops(HOPS_SPAN_MAX / SECOND)}</p>}
    </Row>
  );
}
