/** The sliders on Learn. A card shows the run at the initial value, above a track with every value's outcome. */
import { present } from "../../../engine/index.ts";
import type { StoryOutcome } from "../../../engine/outcomes.ts";
import { Bilingual, type CatalogStrings } from "./messages.tsx";
import type { PageEntry } from "./rows.tsx";
import { ReplayThumbnail } from "./thumbnail.tsx";

/** A slider's script, and its replay at the initial value. */
export type Slider = Pick<StoryOutcome, "script" | "replay">;

const controlOf = ({ script }: Slider) => present(script.control, "a slider");
const pathOf = (slider: Slider): string => `?control=${controlOf(slider).name}`;

function captionOf(slider: Slider, part: "title" | "text", { of, sliders }: CatalogStrings): string {
  const { values, initial } = controlOf(slider);
  const { label } = present(values[initial], "the initial value");
  const scene = present(slider.script.scenes[initial], "its scene");
  return sliders.caption(of(label), of(scene[part]));
}

export const sliderEntries = (sliders: readonly Slider[]): PageEntry[] =>
  sliders.map((slider) => ({
    id: `control-${controlOf(slider).name}`,
    path: pathOf(slider),
    kind: "slider",
    title: ({ of }) => of(slider.script.title),
    about: (strings) => captionOf(slider, "text", strings),
    more: [...slider.script.topic, ...new Set(slider.script.scenes.flatMap(({ title }) => title))].join(" "),
  }));

export function Sliders({ sliders }: { readonly sliders: readonly Slider[] }) {
  return (
    <section className="sliders" aria-labelledby="sliders">
      <h2 id="sliders">
        <Bilingual render={(strings) => strings.sliders.title} />
        <small>
          <Bilingual render={(strings) => strings.sliders.about} />
        </small>
      </h2>
      {sliders.map((slider) => (
        <Card key={pathOf(slider)} slider={slider} />
      ))}
    </section>
  );
}

function Card({ slider }: { readonly slider: Slider }) {
  const { values, initial } = controlOf(slider);
  return (
    <a href={`../${pathOf(slider)}`}>
      <b>
        <Bilingual render={({ of }) => of(slider.script.title)} />
      </b>
      <ReplayThumbnail replay={slider.replay} />
      <p className="slider-track" aria-hidden>
        <small>{values[0]?.tick}</small>
        {values.map(({ value, tone }, i) => (
          <i key={value} data-tone={tone} data-initial={i === initial || undefined} />
        ))}
        <small>{values.at(-1)?.tick}</small>
      </p>
      <small>
        <Bilingual render={(strings) => captionOf(slider, "title", strings)} />
      </small>
    </a>
  );
}
