/** All that the diagram shows, for whoever cannot see it: the answer, its chain, the bands and the events. */
import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { meet } from "../../../engine/explain.ts";
import type { Micros } from "../../../engine/index.ts";
import { Button } from "../../shared/ui/button.tsx";
import type { Charted, Inquiry } from "./inquiry.ts";
import css from "./view.module.css";

interface Props {
  readonly inquiry: Inquiry;
  readonly charted: Charted;
}

export function Steps({ inquiry, charted: { voice }, unseen }: Props & { readonly unseen?: boolean }) {
  const answer = useStore(inquiry.store, (look) => look.answer);
  return answer === null ? null : (
    <ol className={unseen ? "heard" : css["steps"]}>
      {answer.steps.map(({ phrase }, place) => (
        <li key={place}>{voice.say(phrase)}</li>
      ))}
    </ol>
  );
}

export function Lists({ inquiry, charted }: Props) {
  const { reader, voice, ribbons } = charted;
  const { words } = voice;
  const answer = useStore(inquiry.store, (look) => look.answer);
  const from = useStore(inquiry.store, ({ axis, window }) => Math.max(0, axis.instant(window.from)));
  const to = useStore(inquiry.store, ({ axis, window }) => axis.instant(window.to));
  const events = useMemo(() => {
    const first = reader.eventFrom(from);
    return Array.from({ length: reader.eventFrom(to) - first }, (_, i) => first + i).filter((event) =>
      voice.tells(event),
    );
  }, [reader, voice, from, to]);
  const ofEvent = (event: number): Row => ({ event, at: reader.at(event), what: voice.event(event) });
  const shared = { inquiry, charted };
  return (
    <div className={css["lists"]}>
      <Steps {...shared} />
      {answer?.chains.map((chain) => (
        <Table key={chain.join()} {...shared} title={words.causes} items={chain.toReversed()} rowOf={ofEvent} />
      ))}
      <Table
        {...shared}
        title={words.states}
        items={ribbons.filter((ribbon) => meet(ribbon, { from, to }))}
        rowOf={({ began, from, to, label, lane, kind }) => ({
          event: began,
          at: from,
          what: `${kind === "cut" ? voice.name(lane) : ""} ${label} (${voice.span(Math.min(to, reader.chart.endsAt) - from)})`,
        })}
      />
      <Table
        {...shared}
        title={`${words.happened}, ${voice.instant(from)} – ${voice.instant(to)}`}
        items={events}
        rowOf={ofEvent}
      />
    </div>
  );
}

interface Row {
  readonly event: number;
  readonly at: Micros;
  readonly what: string;
}

const PAGE = 40;

function Table<Item>({
  inquiry,
  charted: { voice },
  title,
  items,
  rowOf,
}: Props & { readonly title: string; readonly items: readonly Item[]; readonly rowOf: (item: Item) => Row }) {
  const { words } = voice;
  const [wanted, setPage] = useState(0);
  const pages = Math.ceil(items.length / PAGE);
  const page = Math.max(0, Math.min(wanted, pages - 1));
  return pages === 0 ? null : (
    <div>
      <table>
        <caption>{title}</caption>
        <thead>
          <tr>
            <th>{words.time}</th>
            <th colSpan={2}>{words.what}</th>
          </tr>
        </thead>
        <tbody>
          {items
            .slice(page * PAGE, (page + 1) * PAGE)
            .map(rowOf)
            .map(({ event, at, what }, place) => (
              <tr key={place}>
                <td>
                  <Button look="quiet" onClick={() => inquiry.go(at, event)}>
                    {voice.instant(at, 4)}
                  </Button>
                </td>
                <th scope="row">{what}</th>
                <td>
                  <Button look="quiet" onClick={() => void inquiry.ask({ about: "event", event, at })}>
                    {words.why}
                  </Button>
                </td>
              </tr>
            ))}
        </tbody>
      </table>
      {pages === 1 ? null : (
        <p>
          <Button aria-disabled={page === 0} onClick={() => setPage(page - 1)}>
            {words.earlier}
          </Button>{" "}
          {page + 1} / {pages}{" "}
          <Button aria-disabled={page === pages - 1} onClick={() => setPage(page + 1)}>
            {words.later}
          </Button>
        </p>
      )}
    </div>
  );
}
