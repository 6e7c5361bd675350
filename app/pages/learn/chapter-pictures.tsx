/** The fixed pictures of Learn. A poster's text would be too small at this size. */
import type { ReactNode } from "react";
import type { CHAPTERS } from "../../../engine/api/catalogue.ts";

interface Place {
  readonly x: number;
  readonly y: number;
}

function Picture({
  width = 320,
  height = 128,
  children,
}: {
  readonly width?: number;
  readonly height?: number;
  readonly children: ReactNode;
}) {
  return (
    <svg className="sketch" viewBox={`0 0 ${width} ${height}`} aria-hidden>
      {children}
    </svg>
  );
}

function Member({ x, y, name, look = "follower" }: Place & { readonly name: string; readonly look?: string }) {
  return (
    <g className={look} transform={`translate(${x} ${y})`}>
      <circle r="16" />
      <text>{name}</text>
    </g>
  );
}

function Box({
  x,
  y,
  width,
  height = 26,
  look = "plain",
  text = "",
}: Place & { readonly width: number; readonly height?: number; readonly look?: string; readonly text?: string }) {
  return (
    <g className={look}>
      <rect {...{ x, y, width, height }} rx="6" />
      {text && (
        <text x={x + width / 2} y={y + height / 2}>
          {text}
        </text>
      )}
    </g>
  );
}

const Padlock = ({ x, y, look }: Place & { readonly look: string }) => (
  <path className={`padlock ${look}`} transform={`translate(${x} ${y})`} d="M-7-2h14v11h-14zM-4-2v-3a4 4 0 0 1 8 0v3" />
);

const Key = ({ x, y }: Place) => (
  <path className="wire" transform={`translate(${x} ${y})`} d="M-1 0a3 3 0 1 0-6 0a3 3 0 1 0 6 0h9v4m-4-4v3" />
);

const LANES = [60, 92, 124];

export function StackPicture() {
  return (
    <Picture width={336} height={142}>
      {LANES.map((y, lane) => (
        <g key={y}>
          <Box
            x={26 + 56 * lane}
            y={y - 12}
            width={308 - 56 * lane}
            height={24}
            look={lane === 0 ? "lead-lane" : "lane"}
          />
          {[182, 218, 254, 290].map((x) => (
            <Box key={x} x={x} y={y - 9} width={32} height={18} look="entry" />
          ))}
        </g>
      ))}
      <path className="wire" d="M84 32V76M140 32V108M28 70q0 22 40 22M22 70q0 54 102 54" />
      <path className="trail" d="M28 32V60H176m-6-5 6 5-6 5M306 50C306 36 206 46 206 34" />
      {["A", "B", "C"].map((name, i) => (
        <g key={name}>
          <Box x={2 + 56 * i} y={2} width={52} height={30} look={i === 0 ? "holds" : "plain"} text={name} />
          <Box x={182 + 52 * i} y={2} width={48} height={30} look={i === 0 ? "holds" : "plain"} />
          <Key x={206 + 52 * i} y={16} />
        </g>
      ))}
      {LANES.map((y, i) => (
        <Member key={y} x={28 + 56 * i} y={y} name={`n${i + 1}`} look={i === 0 ? "leader" : "follower"} />
      ))}
    </Picture>
  );
}

const VOTERS = [
  [248, 56],
  [214, 100],
  [106, 100],
  [72, 56],
] as const;

export const CHAPTER_PICTURES: Readonly<Record<(typeof CHAPTERS)[number], ReactNode>> = {
  raft: (
    <Picture>
      {VOTERS.map(([x, y]) => (
        <path key={x} className={y < 60 ? "vote" : "wire"} d={`M160 28L${x} ${y}`} />
      ))}
      {VOTERS.map(([x, y], i) => (
        <Member key={x} {...{ x, y }} name={`n${i + 2}`} />
      ))}
      <Member x={160} y={28} name="n1" look="candidate" />
    </Picture>
  ),
  etcd: (
    <Picture>
      {[32, 64, 96].map((y) => (
        <Key key={y} x={44} y={y} />
      ))}
      <Box x={76} y={19} width={80} text="day" />
      <Box x={160} y={19} width={124} look="newest" text="night" />
      <Box x={116} y={51} width={100} text="8" />
      <path className="wire" d="M226 59l10 10m0-10-10 10" />
      <Box x={180} y={83} width={104} text="up" />
    </Picture>
  ),
  lock: (
    <Picture>
      <path className="clash" d="M100 78V102H220V78" />
      <Box x={50} y={22} width={100} height={56} look="stale" text="A" />
      <Box x={170} y={22} width={100} height={56} look="holds" text="B" />
      <Padlock x={124} y={49} look="stale" />
      <Padlock x={244} y={49} look="holds" />
      <Box x={140} y={87} width={40} height={30} />
      <Padlock x={160} y={101} look="stale" />
    </Picture>
  ),
  running: (
    <Picture>
      {[26, 64, 102].map((y, i) => (
        <g key={y}>
          <Box x={36} y={y - 12} width={264} height={24} />
          <Member x={36} y={y} name={`n${i + 1}`} />
        </g>
      ))}
      <Box x={60} y={14} width={70} height={24} look="leader" />
      <Box x={134} y={14} width={110} height={24} look="stale" />
      <path className="clash" d="M184 21l10 10m0-10-10 10" />
      <Box x={172} y={52} width={28} height={24} look="candidate" />
      <Box x={204} y={52} width={96} height={24} look="leader" />
    </Picture>
  ),
  today: (
    <Picture>
      {[64, 160, 256].map((x) => (
        <g key={x} className="database">
          <path d={`M${x - 30} 38v52a30 10 0 0 0 60 0V38`} />
          <ellipse cx={x} cy="38" rx="30" ry="10" />
          <Padlock x={x} y={72} look="holds" />
        </g>
      ))}
    </Picture>
  ),
};
