/** Draws the database sessions that fit under a single server. The Lock panel lists them all, and is accessible. */
import { useMessages } from "../../i18n/store.ts";
import { SESSION_MESSAGES, describeSession } from "../../playback/store/session-strings.ts";
import { useView } from "../../playback/store/use.ts";
import type { StageLayout } from "./geometry.ts";
import css from "./lab-marks.module.css";
import { shorten } from "./words.ts";

const [WIDTH, HEIGHT, STEP] = [210, 36, 41];

export function SessionMarks({ layout }: { readonly layout: StageLayout }) {
  const strings = useMessages(SESSION_MESSAGES);
  const sessions = useView(({ lab }) => (lab?.servers.length === 1 ? lab.sessions : undefined)) ?? [];
  const { center, disc, scale, height, clientsBelow, clientBox } = layout;
  const top = center.y + disc + 18 * scale;
  const room = Math.max(0, height - top - (clientsBelow ? clientBox.height : 0));
  return (
    <g transform={`translate(${center.x} ${top}) scale(${scale})`} aria-hidden>
      {sessions.slice(0, Math.floor(room / (STEP * scale))).map((session, i) => {
        const { whose, lock } = describeSession(strings, session);
        return (
          <g
            key={session.id}
            className={css["resource"]}
            transform={`translate(${-WIDTH / 2} ${i * STEP})`}
            data-harm={new Set(session.takenBy).size > 1 ? "" : undefined}
          >
            <rect width={WIDTH} height={HEIGHT} rx={6} />
            <text x={10} y={14} fontSize={11}>{`${strings.session(session.id)} · ${whose}`}</text>
            <text x={10} y={29} fontSize={12} fontWeight={600}>
              {shorten(lock, 24)}
            </text>
          </g>
        );
      })}
    </g>
  );
}
