/** The sliders on Learn. A card shows the run at the initial value, above a track with every value's outcome. */
import { present } from "../../../engine/index.ts";
import type { SliderCard } from "../../../engine/api/catalogue.ts";
import type { StoryScript } from "../../../engine/api/replay.ts";
import { Bilingual } from "./messages.tsx";
import type { PageEntry } from "./rows.tsx";
import { ReplayThumbnail } from "./thumbnail.tsx";

const pathOf = (name: string): string => `?control=${name}`;

/** A slider as a result of the search, which also finds it by the verdict of any value. */
export function sliderEntry({ control, title, topic, scenes }: StoryScript): PageEntry {
  const { name, values, initial } = present(control, "a slider");
  const { label } = present(values[initial], "the initial value");
  const { text } = present(scenes[initial], "its scene");
  return {
    id: `control-${name}`,
    path: pathOf(name),
    kind: "slider",
    title: ({ of }) => of(title),
    about: ({ of, sliders }) => sliders.caption(of(label), of(text)),
    more: [...topic, ...new Set(scenes.flatMap((scene) => scene.title))].join(" "),
  };
}

export function Sliders({ sliders }: { readonly sliders: readonly SliderCard[] }) {
  return (
    <section className="sliders" aria-labelledby="sliders">
      <h2 id="sliders">
        <Bilingual render={(strings) => strings.sliders.title} />
        <small>
          <Bilingual render={(strings) => strings.sliders.about} />
        </small>
      </h2>
      {sliders.map((slider) => (
        <Card key={slider.name} slider={slider} />
      ))}
    </section>
  );
}

function Card({ slider }: { readonly slider: SliderCard }) {
  const { name, question, values, initial, label, verdict, replay } = slider;
  return (
    <a href={`../${pathOf(name)}`}>
      <b>
        <Bilingual render={({ of }) => of(question)} />
      </b>
      <ReplayThumbnail replay={replay} />
      <p className="slider-track" aria-hidden>
        <small>{values[0]?.tick}</small>
        {values.map(({ value, tone }) => (
          <i key={value} data-tone={tone} data-initial={value === initial || undefined} />
        ))}
        <small>{values.at(-1)?.tick}</small>
      </p>
      <small>
        <Bilingual render={({ of, sliders }) => sliders.caption(of(label), of(verdict))} />
      </small>
    </a>
  );
}
