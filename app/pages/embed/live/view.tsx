import { lazy, Suspense } from "react";
import { lanesOfCase } from "../../../features/export/case.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { useWorld, WorldContext } from "../../../playback/store/use.ts";
import { resolvedTheme } from "../../../shared/ui/theme.ts";
import { useMedia } from "../../../shared/ui/use-media.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { useWords } from "../../../views/story/strings.ts";
import { PlaybackProvider } from "../../playback-provider.tsx";
import css from "../frame.module.css";
import { Card, PlayButton, Room, Stopped, WayOut } from "../frame.tsx";
import { useFrameWords } from "../messages.ts";
import type { Show } from "../show.ts";
import { useFrame, useShows } from "../state.ts";
import { type Subject, wordsOf } from "./subject.ts";

// A poster unpacks none of these.
const Running = lazy(() => import("./running.tsx"));
const Transport = lazy(async () => ({ default: (await import("../../../views/panels/transport.tsx")).Transport }));
const RulesOff = lazy(() => import("../../../views/panels/rules-off.tsx"));
const Why = lazy(() => import("../../../views/panels/latest-events.tsx"));

interface Props {
  readonly player: LivePlayback;
  readonly subject: Subject;
  readonly show: Show;
}

export function LiveView({ player, subject, show }: Props) {
  const { begun, asked } = useFrame();
  const playing = useWorld((world) => world.playing, player.world);
  const replays = useWorld((world) => world.goal !== null, player.world);
  const transport = useShows("transport") && begun && asked.act !== "none";
  const named = ["story", "sandbox", "seed", "members", "timing"] as const;
  const query = named.flatMap((name) => (name in asked ? `${name}=${asked[name]}` : [])).join("&");
  return (
    <WorldContext value={player.world}>
      <PlaybackProvider playback={player}>
        <Card>
          <Room grows>
            <Suspense>{begun || replays ? <Running /> : <Poster subject={subject} />}</Suspense>
          </Room>
          {useShows("caption") ? <Caption subject={subject} show={show} /> : null}
          <div className={css["bar"]}>
            <Suspense>{transport ? <Transport /> : <PlayButton playing={playing} />}</Suspense>
            <WayOut path={asked.link?.replace(/^[^#]*#?/, "#") ?? `?${query || "sandbox"}`} />
          </div>
        </Card>
      </PlaybackProvider>
    </WorldContext>
  );
}

function Poster({ subject }: Pick<Props, "subject">) {
  const words = useWords();
  const [measure, size] = useSize();
  useMedia("(prefers-color-scheme: dark)");
  if (subject.outcome === null) return null;
  const svg = size && lanesOfCase(subject.outcome, { lang: words.lang, theme: resolvedTheme() }, size);
  return (
    <div ref={measure} className={css["poster"]}>
      {svg && <img src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt={wordsOf(subject, words).verdict ?? ""} />}
    </div>
  );
}

/** What it is about, and why it has stopped. */
function Caption({ subject, show }: Omit<Props, "player">) {
  const said = useFrameWords();
  const isEdited = useWorld((world) => world.isEdited);
  const { about } = wordsOf(subject, useWords(), isEdited);
  const lawless = useWorld(({ view }) => view.settings.broken.length > 0);
  const narrated = useWorld(({ speed }) => speed === "auto");
  const verdict = useWorld(() => show.status().verdict);
  const why = useWorld(({ playing }) => (playing ? null : show.status().stopped));
  const broken = useWorld(() => show.status().violation);
  return (
    <div className={css["about"]}>
      <Suspense>
        {lawless ? <RulesOff /> : null}
        {narrated ? <Why /> : <p>{about}</p>}
      </Suspense>
      <Stopped why={why}>
        <b>{broken ? `${said.broken} ${broken}` : verdict}</b>
      </Stopped>
    </div>
  );
}
