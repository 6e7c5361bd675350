import { linkKey } from "../../../../engine/index.ts";
import { formatSpan } from "../../../i18n/span.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { joins } from "../../../playback/store/slowing.ts";
import { useView } from "../../../playback/live/use.ts";
import { lane, type StageLayout } from "./geometry.ts";
import css from "./slow-marks.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

/** Labels each slow link with its latency, and each slow disk with its fsync time. */
export default function SlowMarks({ layout }: { readonly layout: StageLayout }) {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const { disks, links } = useView(({ slow }) => slow);
  const cuts = useView((view) => view.cuts);
  const { places, disc, scale } = layout;
  const carrying = links.filter((link) => !cuts.has(linkKey(link)));
  const once = carrying.filter((link) => carrying.find((other) => joins(other, link.from, link.to)) === link);
  return (
    <g className={css["slow"]} fontSize={13 * scale}>
      {once.map((link) => {
        const [from, to] = [places.get(link.from), places.get(link.to)];
        if (from === undefined || to === undefined) return null;
        const { a, b } = lane(from, to, 0);
        return (
          <g key={linkKey(link)}>
            <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
            <text x={(a.x + b.x) / 2} y={(a.y + b.y) / 2}>
              {messages.slowLinkMark(formatSpan(language, link.takes))}
            </text>
          </g>
        );
      })}
      {disks.map(({ id, takes }) => {
        const place = places.get(id);
        return place === undefined ? null : (
          <text key={id} x={place.x} y={Math.max(8 * scale, place.y - disc - 18 * scale)}>
            {messages.slowDiskMark(formatSpan(language, takes))}
          </text>
        );
      })}
    </g>
  );
}
